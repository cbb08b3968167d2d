using Praetor.Acl.Authorizer;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;
using static Praetor.Server.CA.CAException;

namespace Praetor.Server.CA;

/// <summary>
/// Handles the RPC methods for the root certificates and the CA configuration. The root certificates are public. The
/// configuration may contain a private key, and therefore requires <c>operator:write</c>.
/// </summary>
internal sealed class CAHandlers(BlockingQuery queries, StateStore store, CAChanges changes)
{
    public void AddTo(CAMethodTable table)
    {
        table.Add(CAMethods.Roots, ServedBy.UpToDateServer, RootsAsync, resolvesToken: false);
        table.Add(CAMethods.ConfigurationGet, ServedBy.Leader, GetAsync);
        table.Add(CAMethods.ConfigurationSet, ServedBy.Leader, SetAsync);
        table.Add(CAMethods.Rotate, ServedBy.Leader, RotateAsync);
    }

    private async ValueTask<IndexedCARoots> RootsAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var reply = GetValueOrThrow(
            await queries.RunAsync<IndexedCARoots>(
                request,
                caller,
                static (view, watch, _) => view.CARoots(watch),
                cancellationToken
            )
        );
        return reply.ActiveRootID.Length > 0 ? reply : throw new CAException(RpcError.CANotInitialized);
    }

    private ValueTask<CAConfiguration> GetAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        RequireOperator(caller);
        return ValueTask.FromResult(store.View().CAConfiguration ?? throw new CAException(RpcError.CANotInitialized));
    }

    private async ValueTask<EmptyReply> SetAsync(CARequest request, Caller caller, CancellationToken cancellationToken)
    {
        RequireOperator(caller);
        var given = (request.Config?.Value ?? new CAConfiguration()) with { ClusterID = "" };
        GetValueOrThrow(await changes.ConfigureAsync(given, caller.Author, cancellationToken));
        return new EmptyReply();
    }

    private async ValueTask<EmptyReply> RotateAsync(
        CARotationRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        RequireOperator(caller);
        GetValueOrThrow(await changes.RotateAsync(request.RootID, caller.Author, cancellationToken));
        return new EmptyReply();
    }

    private static void RequireOperator(Caller caller)
    {
        if (caller.Permissions.Require(AclResource.Operator, AclAccess.Write) is { } denial)
        {
            throw new CAException(denial);
        }
    }
}
