using Praetor.Acl.Authorizer;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Rpc;
using Praetor.Server.ConfigEntries;
using Praetor.Server.Coordinates;
using Praetor.Server.Gateways;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Catalog;

/// <summary>Checks, and instances of services with their checks: <c>Health.*</c>.</summary>
internal sealed class HealthHandlers(BlockingQuery queries, ServerSettings settings)
{
    public void AddTo(MethodTable table)
    {
        table.Add(HealthMethods.NodeChecks, ServedBy.UpToDateServer, NodeChecksAsync);
        table.Add(HealthMethods.ServiceChecks, ServedBy.UpToDateServer, ServiceChecksAsync);
        table.Add(HealthMethods.ChecksInState, ServedBy.UpToDateServer, ChecksInStateAsync);
        table.Add(HealthMethods.ServiceNodes, ServedBy.UpToDateServer, ServiceNodesAsync);
        table.Add(HealthMethods.ServiceVersions, ServedBy.UpToDateServer, ServiceVersionsAsync);
    }

    private ValueTask<RpcResult<IndexedHealthChecks>> NodeChecksAsync(
        NodeSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ReadChecksAsync(
            request,
            caller,
            QuerySource.Empty,
            nodeMeta: null,
            (view, watch, _) => view.NodeChecks(watch, request.Node, request.PeerName),
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedHealthChecks>> ServiceChecksAsync(
        ServiceSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ReadChecksAsync(
            request,
            caller,
            request.Source,
            request.NodeMetaFilters,
            (view, watch, meta) => view.ServiceChecks(watch, request.Service, meta),
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedHealthChecks>> ChecksInStateAsync(
        ChecksInStateRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ReadChecksAsync(
            request,
            caller,
            request.Source,
            request.NodeMetaFilters,
            (view, watch, meta) => view.ChecksInState(watch, request.State, request.PeerName, meta),
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedCheckServiceNodes>> ServiceNodesAsync(
        ServiceSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (request.ServiceName.Length == 0)
        {
            return ValueTask.FromResult<RpcResult<IndexedCheckServiceNodes>>(
                RpcError.Invalid("Must provide service name")
            );
        }

        if (request.SamenessGroup.Length > 0)
        {
            return InGroupAsync(request, caller, cancellationToken);
        }

        if (!MayRequest(request, caller.Permissions))
        {
            return ValueTask.FromResult<RpcResult<IndexedCheckServiceNodes>>(RpcError.PermissionDenied);
        }

        var central = request.MergeCentralConfig ? new CentralConfigQuery() : null;
        var responding = queries.RunFilteredAsync<CheckServiceNode, IndexedCheckServiceNodes>(
            request,
            caller,
            (view, watch, permissions, filter) => ServiceNodes(request, central, view, watch, permissions, filter),
            cancellationToken
        );
        return central is null ? responding : central.UnlessCutOffAsync(responding);
    }

    /// <summary>
    /// Requires read permission for the requested service. Filtering the results is not enough, because the service's
    /// proxies and gateways are registered under other names.
    /// </summary>
    private static bool MayRequest(ServiceSpecificRequest request, Authorizer permissions) =>
        !(request.Connect || request.Ingress)
        || permissions.CanRead(AclResource.Service, request.ServiceName, request.PeerName);

    /// <summary>
    /// Returns the result of the first sameness group member that has a non-critical instance, or else the result of
    /// the first member.
    /// </summary>
    private async ValueTask<RpcResult<IndexedCheckServiceNodes>> InGroupAsync(
        ServiceSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (request.PeerName.Length > 0 || request.MergeCentralConfig)
        {
            return RpcError.Invalid("A sameness group cannot be combined with a peer or with merge-central-config");
        }

        return await queries.RunFilteredAsync<CheckServiceNode, IndexedCheckServiceNodes>(
            request,
            caller,
            (view, watch, permissions, filter) =>
            {
                var (index, group) = view.SamenessGroup(watch, request.SamenessGroup);
                if (group is null)
                {
                    return RpcError.Invalid(SamenessUses.MissingText(request.SamenessGroup));
                }

                IndexedCheckServiceNodes? chosen = null;
                var requested = group
                    .Clusters()
                    .Select(peer => request with { PeerName = peer })
                    .Where(it => MayRequest(it, permissions));
                foreach (
                    var found in requested.Select(it =>
                        ServiceNodes(it, central: null, view, watch, permissions, filter)
                    )
                )
                {
                    // Read all members, so that the index does not decrease when an earlier member recovers.
                    index = Math.Max(index, found.Index);
                    chosen = chosen is null || (!IsUp(chosen) && IsUp(found)) ? found : chosen;
                }

                return (chosen ?? new() { Nodes = [] }) with
                {
                    Index = index,
                };
            },
            cancellationToken
        );

        static bool IsUp(IndexedCheckServiceNodes found) => found.Nodes?.Any(InstanceFilter.IsNotCritical) == true;
    }

    private IndexedCheckServiceNodes ServiceNodes(
        ServiceSpecificRequest request,
        CentralConfigQuery? central,
        StateView view,
        WatchSet? watch,
        Authorizer permissions,
        RecordFilter<CheckServiceNode> filter
    )
    {
        var found = ReadInstances(request, view, watch, permissions);
        var readable = found with { Value = permissions.ReadableInstances(found.Value) };
        var (index, instances) = central?.Merge(readable, view, watch) ?? readable;
        var wanted = request.Select(filter.Apply(instances));
        return new IndexedCheckServiceNodes
        {
            Index = index,
            Nodes = wanted.NearestFirst(request.Source, settings, view, static instance => instance.Node?.Name ?? ""),
            ResultsFilteredByAcls = instances.Count < found.Value.Count,
        };
    }

    private static Indexed<IReadOnlyList<CheckServiceNode>> ReadInstances(
        ServiceSpecificRequest request,
        StateView view,
        WatchSet? watch,
        Authorizer permissions
    )
    {
        if (request.Ingress)
        {
            // Ingress gateways do not expose services that are imported from peers.
            return request.PeerName.Length == 0
                ? new GatewayLinks(view, watch).IngressInstances(request.ServiceName)
                : new(0, []);
        }

        if (request.Connect)
        {
            return view.CheckConnectServiceNodes(watch, request.Service);
        }

        return view.CheckServiceNodes(watch, request.Service, FindEarlyNodeMeta(request, view, permissions));
    }

    /// <summary>
    /// Returns the request's node metadata if the state store may select by it, and otherwise null. The flag for hidden
    /// instances and the index of a merged configuration must not depend on that selection.
    /// </summary>
    internal static IReadOnlyDictionary<string, string>? FindEarlyNodeMeta(
        ServiceSpecificRequest request,
        StateView view,
        Authorizer permissions
    ) =>
        request is { NodeMetaFilters: { } meta, MergeCentralConfig: false }
        && view.CheckServiceNodes(null, request.Service).Value is var all
        && permissions.ReadableInstances(all).Count == all.Count
            ? meta
            : null;

    private ValueTask<RpcResult<ServiceVersions>> ServiceVersionsAsync(
        ServiceVersionsRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        request.Services?.Count > ServiceVersionsRequest.ServicesMax
            ? ValueTask.FromResult<RpcResult<ServiceVersions>>(RpcError.Invalid("Too many services"))
            : queries.RunAsync<ServiceVersions>(
                request with
                {
                    MinQueryIndex = 0,
                },
                caller,
                (view, _, permissions) =>
                    new ServiceVersions { Services = [.. ListVersions(request, view, permissions)] },
                cancellationToken
            );

    private static IEnumerable<ServiceVersion> ListVersions(
        ServiceVersionsRequest request,
        StateView view,
        Authorizer permissions
    ) =>
        from name in (request.Services ?? []).Distinct(NameCase.Comparer)
        where name.Length > 0 && permissions.CanRead(AclResource.Service, name, "")
        let found = view.CheckServiceNodes(null, ServiceKey.Local(name))
        let readable = permissions.ReadableInstances(found.Value).Count
        // An anonymous client must not learn that ACLs have hidden some instances.
        where readable > 0 && (readable == found.Value.Count || permissions.IsAnonymous)
        select new ServiceVersion
        {
            Name = name,
            Index = found.Index,
            Instances = readable,
        };

    private ValueTask<RpcResult<IndexedHealthChecks>> ReadChecksAsync(
        QueryOptions request,
        Caller caller,
        QuerySource source,
        IReadOnlyDictionary<string, string>? nodeMeta,
        Func<StateView, WatchSet?, IReadOnlyDictionary<string, string>?, Indexed<IReadOnlyList<HealthCheck>>> query,
        CancellationToken cancellationToken
    ) =>
        queries.RunFilteredAsync<HealthCheck, IndexedHealthChecks>(
            request,
            caller,
            (view, watch, permissions, filter) =>
            {
                var (index, checks) = query(view, watch, nodeMeta);
                var readable = permissions.ReadsCatalog
                    ? checks
                    : permissions.Readable(checks, CatalogPermissions.CanRead);

                // The flag must not depend on the metadata filter. Otherwise a client could use it to guess the
                // metadata of a hidden node.
                var isFiltered =
                    nodeMeta is null || permissions.ReadsCatalog
                        ? readable.Count < checks.Count
                        : !query(view, null, null).Value.All(permissions.CanRead);
                return new IndexedHealthChecks
                {
                    Index = index,
                    HealthChecks = filter
                        .Apply(readable)
                        .NearestFirst(source, settings, view, static check => check.Node),
                    ResultsFilteredByAcls = isFiltered,
                };
            },
            cancellationToken
        );
}
