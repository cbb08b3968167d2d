using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Versions;
using Praetor.State;

namespace Praetor.Server.ConfigEntries;

/// <summary>
/// Serializes clients' changes to config entries and intentions, so that the leader checks <see cref="EntryLimits"/>
/// against the state to which the change is applied. Concurrent changes could otherwise exceed a limit together.
/// </summary>
internal sealed class ConfigEntryWrites(
    StateStore store,
    Proposals proposals,
    VersionLimits versions,
    Func<ConfigEntry, string?> validateRendering
)
{
    /// <summary>No client changes a config entry or an intention while another write holds this lock.</summary>
    public WriteLock WriteLock { get; } = new();

    /// <summary>Returns the error for a normalized config entry that proxies could not use, or null.</summary>
    public RpcError? ValidateRendering(ConfigEntry entry) =>
        validateRendering(entry) is { } fault
            ? RpcError.Invalid($"Proxies cannot use {entry.Kind} {GoQuote.Quote(entry.Name)}: {fault}")
            : null;

    /// <summary>Runs a change after the earlier changes have finished.</summary>
    /// <param name="permissions">The caller's permissions.</param>
    /// <param name="change">
    /// Validates against the view, and proposes. It must wait until the proposal is applied, even if the client
    /// disconnects.
    /// </param>
    /// <param name="cancellationToken">Cancels the wait for earlier changes.</param>
    public ValueTask<RpcResult<T>> RunAsync<T>(
        Authorizer permissions,
        Func<StateView, EntryLimits, ValueTask<RpcResult<T>>> change,
        CancellationToken cancellationToken
    ) =>
        WriteLock.RunAsync<RpcResult<T>>(
            async () =>
            {
                if (!proposals.HasNewestState)
                {
                    return RpcError.NoLeader;
                }

                var view = store.View();
                var isLimited = !permissions.Allows(AclResource.Mesh, AclAccess.Write, "");
                var limits = new EntryLimits(view.EntrySet(null).Value, isLimited, versions.MayReachConsul);
                return await change(view, limits);
            },
            cancellationToken
        );
}
