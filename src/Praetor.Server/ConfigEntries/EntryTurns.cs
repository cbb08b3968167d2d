using Praetor.Acl.Authorizer;
using Praetor.Foundation.Loops;
using Praetor.Mesh.Entries;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Versions;
using Praetor.State;

namespace Praetor.Server.ConfigEntries;

/// <summary>
/// Serializes clients' changes to config entries and intentions, so that the leader checks <see cref="EntryLimits"/>
/// against the state to which the change is applied. Concurrent changes could otherwise exceed a limit together.
/// </summary>
internal sealed class EntryTurns(StateStore store, Proposals proposals, VersionLimits versions)
{
    private readonly AsyncSlots _turn = new(1);

    /// <summary>Runs an action while no client changes a config entry or an intention.</summary>
    public async ValueTask<T> PauseAsync<T>(Func<ValueTask<T>> action, CancellationToken cancellationToken)
    {
        await _turn.AcquireAsync(cancellationToken);
        try
        {
            return await action();
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Runs a change after the earlier changes have finished.</summary>
    /// <param name="permissions">The caller's permissions.</param>
    /// <param name="change">
    /// Validates against the view, and proposes. It must wait until the proposal is applied, even if the client
    /// disconnects.
    /// </param>
    /// <param name="cancellationToken">Cancels the wait for earlier changes.</param>
    public async ValueTask<RpcResult<T>> RunAsync<T>(
        Authorizer permissions,
        Func<StateView, EntryLimits, ValueTask<RpcResult<T>>> change,
        CancellationToken cancellationToken
    )
    {
        await _turn.AcquireAsync(cancellationToken);
        try
        {
            if (!proposals.HasNewestState)
            {
                return RpcError.NoLeader;
            }

            var view = store.View();
            var isLimited = !permissions.Allows(AclResource.Mesh, AclAccess.Write, "");
            return await change(view, new EntryLimits(view.EntrySet(null).Value, isLimited, versions.MayReachConsul));
        }
        finally
        {
            _turn.Release();
        }
    }
}
