using Praetor.Acl.Authorizer;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Server.ConfigEntries;
using Praetor.Server.Coordinates;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Catalog;

/// <summary>The catalog's nodes and services: the reads of <c>Catalog.*</c>.</summary>
/// <param name="queries">Runs the reads.</param>
/// <param name="store">The state store, for reads that never block.</param>
/// <param name="directory">Knows the datacenters.</param>
/// <param name="settings">Names this server.</param>
/// <param name="servers">The servers of all datacenters with their coordinates.</param>
/// <param name="metrics">Counts which services are looked up.</param>
internal sealed class CatalogReadHandlers(
    BlockingQuery queries,
    StateStore store,
    ServerDirectory directory,
    ServerSettings settings,
    Func<IReadOnlyList<ServerCoordinate>> servers,
    LookupMetrics metrics
)
{
    private readonly ServiceLists _serviceLists = new();

    public void AddTo(MethodTable table)
    {
        table.Add(CatalogMethods.ListDatacenters, ServedBy.AnyServer, ListDatacentersAsync, resolvesToken: false);
        table.Add(CatalogMethods.ListNodes, ServedBy.UpToDateServer, ListNodesAsync);
        table.Add(CatalogMethods.ListServices, ServedBy.UpToDateServer, ListServicesAsync);
        table.Add(CatalogMethods.ServiceList, ServedBy.UpToDateServer, ServiceListAsync);
        table.Add(CatalogMethods.ServiceNodes, ServedBy.UpToDateServer, ServiceNodesAsync);
        table.Add(CatalogMethods.NodeServices, ServedBy.UpToDateServer, NodeServicesAsync);
        table.Add(CatalogMethods.NodeServiceList, ServedBy.UpToDateServer, NodeServiceListAsync);
        table.Add(CatalogMethods.VirtualIPForService, ServedBy.Leader, VirtualIPAsync);
        table.Add(CatalogMethods.AddressOwner, ServedBy.UpToDateServer, AddressOwnerAsync);
    }

    private ValueTask<RpcResult<IReadOnlyList<string>?>> ListDatacentersAsync(
        DatacentersRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ValueTask.FromResult(
            RpcResult.Success<IReadOnlyList<string>?>(
                DatacenterOrder.NearestFirst(directory.Datacenters(), settings, servers())
            )
        );

    private ValueTask<RpcResult<IndexedNodes>> ListNodesAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunFilteredAsync<Node, IndexedNodes>(
            request,
            caller,
            (view, watch, permissions, filter) =>
            {
                var (index, nodes) = view.Nodes(watch, request.PeerName, request.NodeMetaFilters);
                var readable = permissions.ReadsAllNodes
                    ? nodes
                    : permissions.Readable(nodes, CatalogPermissions.CanRead);
                return new IndexedNodes
                {
                    Index = index,
                    Nodes = filter
                        .Apply(readable)
                        .NearestFirst(request.Source, settings, view, static node => node.Name),
                    // The flag must not depend on the metadata filter. Otherwise a client could use it to guess the
                    // metadata of a hidden node.
                    ResultsFilteredByAcls =
                        request.NodeMetaFilters is null || permissions.ReadsAllNodes
                            ? readable.Count < nodes.Count
                            : !view.Nodes(null, request.PeerName).Value.All(permissions.CanRead),
                };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedServices>> ListServicesAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunFilteredAsync<ServiceNode, IndexedServices>(
            request,
            caller,
            (view, watch, permissions, filter) => _serviceLists.Read(request, view, watch, permissions, filter),
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedServiceList>> ServiceListAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunAsync<IndexedServiceList>(
            request,
            caller,
            (view, watch, permissions) =>
            {
                var (index, services) = view.Services(watch, peer: request.PeerName);
                List<ServiceName> readable =
                [
                    .. from name in services.Keys
                    where permissions.CanRead(AclResource.Service, name, request.PeerName)
                    select new ServiceName { Name = name },
                ];
                return new IndexedServiceList
                {
                    Index = index,
                    Services = readable,
                    ResultsFilteredByAcls = readable.Count < services.Count,
                };
            },
            cancellationToken
        );

    private async ValueTask<RpcResult<IndexedServiceNodes>> ServiceNodesAsync(
        ServiceSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) => metrics.RecordResponse(request, await FindServiceNodesAsync(request, caller, cancellationToken));

    private ValueTask<RpcResult<IndexedServiceNodes>> FindServiceNodesAsync(
        ServiceSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var central = request.MergeCentralConfig ? new CentralConfigQuery() : null;
        var responding = queries.RunFilteredAsync<ServiceNode, IndexedServiceNodes>(
            request,
            caller,
            (view, watch, permissions, filter) =>
            {
                var found = ReadInstances(request, view, watch, permissions);
                // Check the service's own permission too, because its proxies are registered under other names.
                var isHidden =
                    request.Connect && !permissions.CanRead(AclResource.Service, request.ServiceName, request.PeerName);
                var readable = found with
                {
                    Value = isHidden ? [] : permissions.Readable(found.Value, CatalogPermissions.CanRead),
                };
                var (index, instances) = central?.Merge(readable, view, watch) ?? readable;
                var wanted = request.Select(filter.Apply(instances));
                return new IndexedServiceNodes
                {
                    Index = index,
                    ServiceNodes = wanted.NearestFirst(
                        request.Source,
                        settings,
                        view,
                        static instance => instance.Node
                    ),
                    ResultsFilteredByAcls = instances.Count < found.Value.Count,
                };
            },
            cancellationToken
        );
        return central is null ? responding : central.UnlessCutOffAsync(responding);
    }

    private static Indexed<IReadOnlyList<ServiceNode>> ReadInstances(
        ServiceSpecificRequest request,
        StateView view,
        WatchSet? watch,
        Authorizer permissions
    )
    {
        if (request.ServiceAddress.Length > 0)
        {
            return view.ServiceNodesAt(
                watch,
                request.ServiceAddress,
                request.PeerName,
                includesTagged: !request.IgnoreTaggedAddresses
            );
        }

        if (request.Connect)
        {
            return view.ConnectServiceNodes(watch, request.Service);
        }

        return view.ServiceNodes(watch, request.Service, HealthHandlers.FindEarlyNodeMeta(request, view, permissions));
    }

    private ValueTask<RpcResult<IndexedNodeServices>> NodeServicesAsync(
        NodeSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunFilteredAsync<NodeService, IndexedNodeServices>(
            request,
            caller,
            (view, watch, permissions, filter) =>
            {
                var (index, services) = view.NodeServicesByNameOrId(watch, request.Node, request.PeerName);
                var readable =
                    services?.Node is { } node && permissions.CanRead(node)
                        ? Where(services.Services, permissions.CanRead)
                        : null;
                return new IndexedNodeServices
                {
                    Index = index,
                    NodeServices = readable is null
                        ? null
                        : services! with
                        {
                            Services = Where(readable, filter.Matches),
                        },
                    ResultsFilteredByAcls = readable?.Count != services?.Services?.Count,
                };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedNodeServiceList>> NodeServiceListAsync(
        NodeSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var central = request.MergeCentralConfig ? new CentralConfigQuery() : null;
        var responding = queries.RunFilteredAsync<NodeService, IndexedNodeServiceList>(
            request,
            caller,
            (view, watch, permissions, filter) =>
            {
                var (index, list) = view.NodeServiceListByNameOrId(watch, request.Node, request.PeerName);
                if (list?.Node is not { } node || !permissions.CanRead(node))
                {
                    return new IndexedNodeServiceList { Index = index, ResultsFilteredByAcls = list is not null };
                }

                var readable = list.Services is { } services
                    ? permissions.Readable(services, CatalogPermissions.CanRead)
                    : null;
                if (central is not null && readable is not null)
                {
                    (index, readable) = central.Merge(
                        new Indexed<IReadOnlyList<NodeService>>(index, readable),
                        view,
                        watch
                    );
                }

                return new IndexedNodeServiceList
                {
                    Index = index,
                    // Consul returns null for a node without services, unless the request has a filter.
                    NodeServices = list with
                    {
                        Services = filter.MatchesAll ? readable : filter.Apply(readable ?? []),
                    },
                    ResultsFilteredByAcls = readable?.Count < list.Services?.Count,
                };
            },
            cancellationToken
        );
        return central is null ? responding : central.UnlessCutOffAsync(responding);
    }

    private ValueTask<RpcResult<string>> VirtualIPAsync(
        ServiceSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ValueTask.FromResult<RpcResult<string>>(
            caller.Permissions.CanRead(AclResource.Service, request.ServiceName, request.PeerName)
                ? store.View().FindVirtualIP(request.Service)
                : caller.Permissions.Denial(AclResource.Service, AclAccess.Read, request.ServiceName)
        );

    private ValueTask<RpcResult<AddressOwner>> AddressOwnerAsync(
        AddressOwnerRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunAsync<AddressOwner>(
            request with
            {
                MinQueryIndex = 0,
            },
            caller,
            (view, _, permissions) =>
            {
                if (view.NodeWithAddress(request.Address) is { } node && permissions.CanRead(node))
                {
                    return new AddressOwner { Node = node };
                }

                var services = permissions.Readable(
                    view.ServiceNodesAt(null, request.Address, peer: "").Value,
                    CatalogPermissions.CanRead
                );
                return new AddressOwner { Service = services is [var first, ..] ? first.ServiceName : "" };
            },
            cancellationToken
        );

    private static SortedList<string, NodeService> Where(
        IReadOnlyDictionary<string, NodeService>? services,
        Func<NodeService, bool> isWanted
    )
    {
        var wanted = new SortedList<string, NodeService>(StringComparer.Ordinal);
        foreach (var (id, service) in services ?? wanted)
        {
            if (isWanted(service))
            {
                wanted.Add(id, service);
            }
        }

        return wanted;
    }
}
