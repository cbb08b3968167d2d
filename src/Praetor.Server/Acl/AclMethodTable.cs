using Praetor.Foundation;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Requests;

namespace Praetor.Server.Acl;

/// <summary>
/// Adds the <c>ACL.*</c> methods to the table. If ACLs are disabled, each server rejects these methods without calling
/// the leader.
/// </summary>
internal sealed class AclMethodTable(MethodTable table, ServerSettings settings)
{
    private static readonly RpcError Disabled = new(RpcErrorCode.AclDisabled, WellKnownErrors.AclDisabled);

    private readonly WriteLock _writeLock = new();

    /// <param name="method">The method.</param>
    /// <param name="servedBy">Which server may run it.</param>
    /// <param name="run">The method's handler.</param>
    /// <param name="resolvesToken">False for a method that needs no permissions, or checks the token itself.</param>
    /// <param name="inPrimary">Whether a secondary datacenter must forward the request to the primary.</param>
    public void Add<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        ServedBy servedBy,
        ServerMethod<TRequest, TReply> run,
        bool resolvesToken = true,
        Func<TRequest, bool>? inPrimary = null
    )
        where TRequest : IServerRequest
    {
        if (!settings.Acl.Enabled)
        {
            table.Add(
                method,
                ServedBy.AnyServer,
                static (_, _, _) => ValueTask.FromResult<RpcResult<TReply>>(Disabled)
            );
        }
        else if (inPrimary is null || settings.IsPrimary)
        {
            table.Add(method, servedBy, run, resolvesToken);
        }
        else
        {
            table.Add(
                method,
                servedBy,
                run,
                resolvesToken,
                request => IsForHere(request) && inPrimary(request) ? (TRequest)ToPrimary(request) : request
            );
        }
    }

    /// <summary>
    /// Returns a handler that runs only while no other such handler runs. An update is an unconditional log entry, so
    /// it would bring back an object that was deleted after the update was validated.
    /// </summary>
    public ServerMethod<TRequest, TReply> Serialize<TRequest, TReply>(ServerMethod<TRequest, TReply> run) =>
        (request, caller, cancellationToken) =>
            _writeLock.RunAsync(() => run(request, caller, CancellationToken.None), cancellationToken);

    private bool IsForHere(IServerRequest request) =>
        request.Datacenter.Length == 0 || request.Datacenter == settings.Datacenter;

    private IServerRequest ToPrimary(IServerRequest request) =>
        request switch
        {
            // The local tokens of the primary datacenter are not valid in this one.
            AclTokenListRequest list => list with
            {
                Datacenter = settings.PrimaryDatacenter,
                IncludeLocal = false,
                IncludeGlobal = true,
            },
            AclQuery read => read with { Datacenter = settings.PrimaryDatacenter },
            AclWrite write => write with { Datacenter = settings.PrimaryDatacenter },
            _ => throw new InvariantException("Only reads and writes of access control go to the primary datacenter."),
        };
}
