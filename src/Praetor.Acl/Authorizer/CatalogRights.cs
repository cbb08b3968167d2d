using Praetor.Model.Catalog;
using Praetor.Model.Coordinates;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;

namespace Praetor.Acl.Authorizer;

/// <summary>Whether a token may read or write a record of the catalog: which resources a record needs is decided only here.</summary>
public static class CatalogRights
{
    extension(Authorizer rights)
    {
        public bool CanReadNode(string node) => rights.Allows(AclResource.Node, AclAccess.Read, node);

        public bool CanReadService(string service) => rights.Allows(AclResource.Service, AclAccess.Read, service);

        /// <summary>A node or service of this cluster, or one that was imported from a peer, whose names no rule of this cluster means.</summary>
        public bool CanRead(AclResource resource, string name, string peer) =>
            peer.Length == 0
                ? rights.Allows(resource, AclAccess.Read, name)
                : rights.AllowsAny(AclResource.Service, AclAccess.Write)
                    || rights.AllowsPrefix(resource, AclAccess.Read, []);

        public bool CanRead(Node node) => rights.CanRead(AclResource.Node, node.Name, node.PeerName);

        public bool CanRead(Coordinate coordinate) => rights.CanReadNode(coordinate.Node);

        public bool CanRead(NodeService service) =>
            rights.CanRead(AclResource.Service, service.Service, service.PeerName);

        public bool CanRead(ServiceNode instance) =>
            rights.CanRead(AclResource.Node, instance.Node, instance.PeerName)
            && rights.CanRead(AclResource.Service, instance.ServiceName, instance.PeerName);

        public bool CanRead(CheckServiceNode instance) =>
            instance is { Node: { } node, Service: { } service } && rights.CanRead(node) && rights.CanRead(service);

        /// <summary>A check of a node needs the node; a check of a service needs both.</summary>
        public bool CanRead(HealthCheck check) =>
            rights.CanRead(AclResource.Node, check.Node, check.PeerName)
            && (
                check.ServiceName.Length == 0 || rights.CanRead(AclResource.Service, check.ServiceName, check.PeerName)
            );

        public bool CanRead(Session session) => rights.Allows(AclResource.Session, AclAccess.Read, session.Node);

        /// <summary>A query without a name is protected by its ID, which only the one who created it knows.</summary>
        public bool CanRead(PreparedQuery query) =>
            !HasName(query) || rights.Allows(AclResource.Query, AclAccess.Read, query.Name);

        /// <summary>Whether a query stands in the list of all: there, knowing an ID protects nothing.</summary>
        public bool CanList(PreparedQuery query) => HasName(query) ? rights.CanRead(query) : rights.CanSeeTokens();

        public RpcError? RequireWrite(PreparedQuery query) =>
            HasName(query) ? rights.Require(AclResource.Query, AclAccess.Write, query.Name) : null;

        /// <summary>Whether the secrets of tokens are shown.</summary>
        public bool CanSeeTokens() => rights.Allows(AclResource.Acl, AclAccess.Write, ""u8);

        /// <summary>
        /// A proxy receives the traffic of its destination, so registering one writes both services. The catalog takes a destination for unknown kinds
        /// too, and merges the defaults of that service into them.
        /// </summary>
        public RpcError? RequireWrite(NodeService service) =>
            rights.RequireServiceWrite(service.Service)
            ?? (
                service
                    is { Kind: ServiceKinds.ConnectProxy }
                        or { Kind: not ServiceKinds.Typical, Proxy.DestinationServiceName: not "" }
                    ? rights.RequireServiceWrite(service.Proxy.DestinationServiceName)
                    : null
            )
            ?? (service.Kind == ServiceKinds.MeshGateway ? rights.RequireMeshGatewayWrite() : null);

        /// <summary>
        /// Proxies and peers send the traffic of all services to whatever has the kind of a mesh gateway, so the right to one's own name is not
        /// enough. The tokens of gateways from before <c>mesh:write</c> existed may write the gateways' default name.
        /// </summary>
        private RpcError? RequireMeshGatewayWrite() =>
            rights.Allows(AclResource.Service, AclAccess.Write, ServiceKinds.MeshGateway)
                ? null
                : rights.Require(AclResource.Mesh, AclAccess.Write);

        /// <summary>For a check that is stored: it belongs to its service, or else to its node.</summary>
        public RpcError? RequireWrite(HealthCheck check) =>
            check.ServiceID.Length > 0
                ? rights.RequireServiceWrite(check.ServiceName)
                : rights.RequireNodeWrite(check.Node);

        public RpcError? RequireServiceWrite(string service) =>
            rights.Require(AclResource.Service, AclAccess.Write, service);

        public RpcError? RequireNodeWrite(string node) => rights.Require(AclResource.Node, AclAccess.Write, node);

        /// <summary>The items that may be read. If those are all, it is the same list: HTTP and DNS keep encoded answers by its identity.</summary>
        public IReadOnlyList<T> Readable<T>(IReadOnlyList<T> items, Func<Authorizer, T, bool> canRead)
        {
            for (var at = 0; !rights.AllowsEverything && at < items.Count; at++)
            {
                if (!canRead(rights, items[at]))
                {
                    return Filter(rights, items, canRead);
                }
            }

            return items;
        }
    }

    /// <summary>The name of a template may be empty: it then answers all names.</summary>
    private static bool HasName(PreparedQuery query) => query.Name.Length > 0 || query.Template.Type.Length > 0;

    private static List<T> Filter<T>(Authorizer rights, IReadOnlyList<T> items, Func<Authorizer, T, bool> canRead) =>
        [.. items.Where(item => canRead(rights, item))];
}
