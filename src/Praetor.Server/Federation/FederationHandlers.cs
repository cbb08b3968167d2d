using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Queries;
using Praetor.Server.Requests;

namespace Praetor.Server.Federation;

/// <summary>Handles the RPC methods in <see cref="FederationMethods"/>.</summary>
internal sealed class FederationHandlers(
    BlockingQuery queries,
    FederationLog log,
    ServerSettings settings,
    TimeProvider time
)
{
    public void AddTo(MethodTable table)
    {
        table.Add(
            FederationMethods.Apply,
            ServedBy.Leader,
            ApplyAsync,
            redirect: request => request with { Datacenter = settings.PrimaryDatacenter }
        );
        table.Add(FederationMethods.Get, ServedBy.UpToDateServer, GetAsync);
        table.Add(FederationMethods.List, ServedBy.UpToDateServer, ListAsync);
        table.Add(FederationMethods.ListMeshGateways, ServedBy.UpToDateServer, MeshGatewaysAsync);
    }

    private async ValueTask<RpcResult<bool>> ApplyAsync(
        FederationStateRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.Require(AclResource.Operator, AclAccess.Write) is { } denial)
        {
            return denial;
        }

        if (request.State?.Value is not { Datacenter.Length: > 0 } state)
        {
            return RpcError.Invalid("invalid request: missing federation state datacenter");
        }

        var stamped = state with
        {
            UpdatedAt = state.UpdatedAt == GoTime.Zero ? GoTime.From(time.GetUtcNow()) : state.UpdatedAt,
            // The index is set when the log entry is applied.
            PrimaryModifyIndex = 0,
        };
        var error = request.Op switch
        {
            "" or FederationStateRequest.Upsert => await log.UpsertAsync(stamped, caller.Author, cancellationToken),
            FederationStateRequest.Delete => await log.DeleteAsync(state.Datacenter, caller.Author, cancellationToken),
            _ => RpcError.Invalid($"Invalid federation state operation: {request.Op}"),
        };
        return error is null ? true : error;
    }

    private ValueTask<RpcResult<FederationStateReply>> GetAsync(
        FederationStateQuery request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<FederationStateReply>(
            request,
            caller,
            _ => ValidateRead(caller),
            (view, watch, _) =>
            {
                var (index, states) = view.FederationStates(watch);
                return new FederationStateReply
                {
                    Index = index,
                    State = states.FirstOrDefault(it => NameCase.Comparer.Equals(it.Datacenter, request.Datacenter)),
                };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedFederationStates>> ListAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<IndexedFederationStates>(
            request,
            caller,
            _ => ValidateRead(caller),
            static (view, watch, _) =>
            {
                var (index, states) = view.FederationStates(watch);
                return new IndexedFederationStates { Index = index, States = states };
            },
            cancellationToken
        );

    private RpcError? ValidateRead(Caller caller) =>
        caller.Permissions.Require(AclResource.Operator, AclAccess.Read) ?? log.ValidateServers();

    private ValueTask<RpcResult<DatacenterGateways>> MeshGatewaysAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunAsync<DatacenterGateways>(
            request,
            caller,
            (view, watch, permissions) =>
            {
                var (index, states) = view.FederationStates(watch);
                var readable =
                    from state in states
                    let gateways = permissions.Readable(state.MeshGateways ?? [], CatalogPermissions.CanRead)
                    where gateways.Count > 0
                    select KeyValuePair.Create<string, IReadOnlyList<CheckServiceNode>?>(state.Datacenter, gateways);
                return new DatacenterGateways
                {
                    Index = index,
                    DatacenterNodes = WireMap.From(readable),
                    ResultsFilteredByAcls = !states
                        .SelectMany(static it => it.MeshGateways ?? [])
                        .All(permissions.CanRead),
                };
            },
            cancellationToken
        );
}
