using Praetor.Acl.Authorizer;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Server.Gateways;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Catalog;

/// <summary>Handles the <c>Internal.*</c> reads that return large parts of the catalog to a web UI.</summary>
internal sealed class DumpHandlers(BlockingQuery queries)
{
    public void AddTo(MethodTable table)
    {
        table.Add(CatalogMethods.NodeDump, ServedBy.UpToDateServer, NodesAsync);
        table.Add(CatalogMethods.NodeInfo, ServedBy.UpToDateServer, NodeAsync);
        table.Add(CatalogMethods.ServiceDump, ServedBy.UpToDateServer, ServicesAsync);
        table.Add(CatalogMethods.GatewayServiceDump, ServedBy.UpToDateServer, GatewayServicesAsync);
        table.Add(CatalogMethods.GatewayServices, ServedBy.UpToDateServer, GatewayLinksAsync);
    }

    /// <summary>Removes the services and checks that the caller may not read from a node.</summary>
    public static NodeDump Readable(NodeDump node, Authorizer permissions) =>
        node with
        {
            Services = permissions.Readable(node.Services ?? [], CatalogPermissions.CanRead),
            Checks = permissions.Readable(node.Checks ?? [], CatalogPermissions.CanRead),
        };

    private ValueTask<RpcResult<IndexedNodeDump>> NodesAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunFilteredAsync<NodeDump, IndexedNodeDump>(
            request,
            caller,
            (view, watch, permissions, filter) =>
            {
                var readable = Readable(view.NodeDumps(watch, request.PeerName), permissions);
                var imported = Readable(
                    request.PeerName.Length == 0
                        ? ReadAllPeers(view, watch, peer => view.NodeDumps(watch, peer))
                        : new(0, []),
                    permissions
                );
                return new IndexedNodeDump
                {
                    Index = Math.Max(readable.Index, imported.Index),
                    Dump = filter.Apply(readable.Dump ?? []),
                    ImportedDump = imported.Dump is [_, ..] ? filter.Apply(imported.Dump) : null,
                    ResultsFilteredByAcls = readable.ResultsFilteredByAcls || imported.ResultsFilteredByAcls,
                };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedNodeDump>> NodeAsync(
        NodeSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunAsync<IndexedNodeDump>(
            request,
            caller,
            (view, watch, permissions) => Readable(view.NodeDump(watch, request.Node, request.PeerName), permissions),
            cancellationToken
        );

    private static IndexedNodeDump Readable(Indexed<IReadOnlyList<NodeDump>> found, Authorizer permissions)
    {
        if (permissions.ReadsCatalog)
        {
            return new IndexedNodeDump { Index = found.Index, Dump = found.Value };
        }

        var readable = found
            .Value.Where(node => permissions.CanRead(AclResource.Node, node.Node, node.PeerName))
            .Select(node => Readable(node, permissions))
            .ToList();
        return new IndexedNodeDump
        {
            Index = found.Index,
            Dump = readable,
            ResultsFilteredByAcls = readable.Sum(Records) < found.Value.Sum(Records),
        };

        static int Records(NodeDump node) => 1 + (node.Services?.Count ?? 0) + (node.Checks?.Count ?? 0);
    }

    private ValueTask<RpcResult<ServiceDump>> ServicesAsync(
        ServiceDumpRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunFilteredAsync<CheckServiceNode, ServiceDump>(
            request,
            caller,
            (view, watch, permissions, filter) =>
            {
                var isOwn = request.PeerName.Length == 0;
                var own =
                    !isOwn ? new(0, [])
                    : request.UseServiceKind ? view.ListInstancesByKind(watch, request.ServiceKind)
                    : view.AllInstances(watch, peer: "");
                var isWhole = isOwn && !request.NodesOnly;
                var imported =
                    isWhole ? ReadAllPeers(view, watch, peer => view.AllInstances(watch, peer))
                    : isOwn ? new(0, [])
                    : view.AllInstances(watch, request.PeerName);
                var links = isWhole ? new GatewayLinks(view, watch).All() : new(0, []);
                var (ownReadable, importedReadable) = (
                    permissions.ReadableInstances(own.Value),
                    permissions.ReadableInstances(imported.Value)
                );
                var gateways = permissions.Readable(links.Value, CanRead);
                return new ServiceDump
                {
                    Index = Math.Max(Math.Max(own.Index, imported.Index), links.Index),
                    Nodes = isOwn ? Wanted(ownReadable) : null,
                    ImportedNodes = isOwn && importedReadable.Count == 0 ? null : Wanted(importedReadable),
                    Gateways = gateways,
                    ResultsFilteredByAcls =
                        ownReadable.Count + importedReadable.Count + gateways.Count
                        < own.Value.Count + imported.Value.Count + links.Value.Count,
                };

                IReadOnlyList<CheckServiceNode> Wanted(IReadOnlyList<CheckServiceNode> instances) =>
                    filter.Apply(
                        request.UseServiceKind
                            ? [.. instances.Where(it => it.Service?.Kind == request.ServiceKind)]
                            : instances
                    );
            },
            cancellationToken
        );

    /// <summary>Runs a read for each peering in name order, and concatenates the results.</summary>
    private static Indexed<IReadOnlyList<T>> ReadAllPeers<T>(
        StateView view,
        WatchSet? watch,
        Func<string, Indexed<IReadOnlyList<T>>> read
    )
    {
        var (index, peerings) = view.Peerings(watch);
        var found = peerings.Select(it => read(it.Name)).ToList();
        return new(
            found.Select(static it => it.Index).Append(index).Max(),
            [.. found.SelectMany(static it => it.Value)]
        );
    }

    private ValueTask<RpcResult<GatewayServiceDump>> GatewayServicesAsync(
        ServiceSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        caller.Permissions.CanReadService(request.ServiceName)
            ? queries.RunAsync<GatewayServiceDump>(
                request,
                caller,
                (view, watch, permissions) => Behind(request.ServiceName, view, watch, permissions),
                cancellationToken
            )
            : ValueTask.FromResult<RpcResult<GatewayServiceDump>>(
                caller.Permissions.Denial(AclResource.Service, AclAccess.Read, request.ServiceName)
            );

    private static GatewayServiceDump Behind(string gateway, StateView view, WatchSet? watch, Authorizer permissions)
    {
        var (index, links) = new GatewayLinks(view, watch).ListForGateway(gateway);
        var dump = new List<GatewayInstance>();
        var readableLinks = permissions.Readable(links, CanRead);
        var isFiltered = readableLinks.Count < links.Count;
        foreach (var link in readableLinks)
        {
            var instances = view.CheckServiceNodes(watch, ServiceKey.Local(link.Service.Name));
            index = Math.Max(index, instances.Index);
            var readable = permissions.Readable(instances.Value, CatalogPermissions.CanRead);
            isFiltered |= readable.Count < instances.Value.Count;
            dump.AddRange(
                readable
                    .DefaultIfEmpty()
                    .Select(instance => new GatewayInstance
                    {
                        Node = instance?.Node,
                        Service = instance?.Service,
                        Checks = instance?.Checks,
                        GatewayService = link,
                    })
            );
        }

        return new GatewayServiceDump
        {
            Index = index,
            Dump = dump,
            ResultsFilteredByAcls = isFiltered,
        };
    }

    private ValueTask<RpcResult<IndexedGatewayServices>> GatewayLinksAsync(
        ServiceSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        caller.Permissions.Require(AclResource.Service, AclAccess.Read, request.ServiceName) is { } denial
            ? ValueTask.FromResult<RpcResult<IndexedGatewayServices>>(denial)
            : queries.RunAsync<IndexedGatewayServices>(
                request,
                caller,
                (view, watch, permissions) =>
                {
                    var (index, links) = new GatewayLinks(view, watch).ListForGateway(request.ServiceName);
                    var readable = permissions.Readable(links, CanRead);
                    return new IndexedGatewayServices
                    {
                        Index = index,
                        Services = readable,
                        ResultsFilteredByAcls = readable.Count < links.Count,
                    };
                },
                cancellationToken
            );

    private static bool CanRead(Authorizer permissions, GatewayService link) =>
        permissions.CanReadService(link.Gateway.Name) && permissions.CanReadService(link.Service.Name);
}
