using Praetor.Acl.Authorizer;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// Handles the methods that list exported services. A caller sees the services that it may read, or all services if it
/// has <c>mesh:write</c>.
/// </summary>
internal sealed class ExportHandlers(BlockingQuery queries, ServerSettings settings)
{
    public void AddTo(MethodTable table)
    {
        table.Add(
            TopologyMethods.ExportedPeeredServices,
            ServedBy.UpToDateServer,
            (request, caller, ended) =>
                queries.RunCheckedAsync<IndexedExportedServices>(
                    request,
                    caller,
                    // Mesh gateways call this method, and their tokens have service:write for their own service.
                    _ =>
                        caller.Permissions.AllowsAny(AclResource.Service, AclAccess.Write)
                            ? null
                            : RpcError.PermissionDenied,
                    ByPeer,
                    ended
                )
        );
        table.Add(
            TopologyMethods.ExportedServicesForPeer,
            ServedBy.UpToDateServer,
            (request, caller, ended) =>
                queries.RunCheckedAsync<IndexedServiceList>(
                    request,
                    caller,
                    _ => request.PeerName.Length == 0 ? RpcError.Invalid("must provide PeerName") : null,
                    (view, watch, permissions) => ListForPeer(view, watch, permissions, request.PeerName),
                    ended
                )
        );
    }

    private RpcResult<IndexedExportedServices> ByPeer(StateView view, WatchSet? watch, Authorizer permissions)
    {
        var (exports, (index, peerings)) = (new Exports(view, watch, settings.Datacenter), view.Peerings(watch));
        var lists = (
            from peering in peerings
            where peering.IsActive
            let all = exports.To(peering.Name).All
            select (peering.Name, all.Count, Readable: Readable(all, permissions))
        ).ToList();
        return new IndexedExportedServices
        {
            Index = Math.Max(index, exports.Index),
            Services = WireMap.From(
                from it in lists
                where it.Readable.Count > 0
                select KeyValuePair.Create<string, IReadOnlyList<ServiceName>?>(it.Name, it.Readable)
            ),
            ResultsFilteredByAcls = lists.Exists(static it => it.Readable.Count < it.Count),
        };
    }

    private IndexedServiceList ListForPeer(StateView view, WatchSet? watch, Authorizer permissions, string peer)
    {
        var (exports, (index, peering)) = (
            new Exports(view, watch, settings.Datacenter),
            view.PeeringByName(watch, peer)
        );
        var all = peering is { IsActive: true } ? exports.To(peer).All : [];
        var readable = Readable(all, permissions);
        return new IndexedServiceList
        {
            Index = Math.Max(index, exports.Index),
            Services = readable.Count > 0 ? readable : null,
            ResultsFilteredByAcls = readable.Count < all.Count,
        };
    }

    private static List<ServiceName> Readable(IReadOnlyList<string> names, Authorizer permissions)
    {
        var seesAll = permissions.Require(AclResource.Mesh, AclAccess.Write) is null;
        return
        [
            .. from name in names
            where seesAll || permissions.CanReadService(name)
            select new ServiceName { Name = name },
        ];
    }
}
