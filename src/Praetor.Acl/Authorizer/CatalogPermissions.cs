using Praetor.Model.Catalog;
using Praetor.Model.Coordinates;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;

namespace Praetor.Acl.Authorizer;

/// <summary>
/// Decides whether a token may read or write a catalog record. Only this class defines which permissions a record
/// requires.
/// </summary>
public static class CatalogPermissions
{
    extension(Authorizer permissions)
    {
        public bool CanReadNode(string node) => permissions.Allows(AclResource.Node, AclAccess.Read, node);

        public bool CanReadService(string service) => permissions.Allows(AclResource.Service, AclAccess.Read, service);

        /// <summary>
        /// Whether the token may read a node or service. Local rules do not refer to a peer's names, so an imported
        /// record requires write permission on any service, or read permission on all names.
        /// </summary>
        public bool CanRead(AclResource resource, string name, string peer) =>
            peer.Length == 0
                ? permissions.Allows(resource, AclAccess.Read, name)
                : permissions.AllowsAny(AclResource.Service, AclAccess.Write)
                    || permissions.AllowsPrefix(resource, AclAccess.Read, []);

        public bool CanRead(Node node) => permissions.CanRead(AclResource.Node, node.Name, node.PeerName);

        public bool CanRead(Coordinate coordinate) => permissions.CanReadNode(coordinate.Node);

        public bool CanRead(NodeService service) =>
            permissions.CanRead(AclResource.Service, service.Service, service.PeerName);

        public bool CanRead(ServiceNode instance) =>
            permissions.CanRead(AclResource.Node, instance.Node, instance.PeerName)
            && permissions.CanRead(AclResource.Service, instance.ServiceName, instance.PeerName);

        public bool CanRead(CheckServiceNode instance) =>
            instance is { Node: { } node, Service: { } service }
            && permissions.CanRead(node)
            && permissions.CanRead(service);

        /// <summary>Requires read permission on the node, and for a service check also on the service.</summary>
        public bool CanRead(HealthCheck check) =>
            permissions.CanRead(AclResource.Node, check.Node, check.PeerName)
            && (
                check.ServiceName.Length == 0
                || permissions.CanRead(AclResource.Service, check.ServiceName, check.PeerName)
            );

        public bool CanRead(Session session) =>
            permissions.Allows(AclResource.Session, AclAccess.Read, session.Node) || permissions.SharesTeams(session);

        /// <summary>An unnamed query is protected only by its ID, which only its creator knows.</summary>
        public bool CanRead(PreparedQuery query) =>
            !HasName(query) || permissions.Allows(AclResource.Query, AclAccess.Read, query.Name);

        /// <summary>
        /// Whether a query appears in the list of all queries. The list reveals IDs, so an unnamed query requires
        /// <c>acl:write</c>.
        /// </summary>
        public bool CanList(PreparedQuery query) =>
            HasName(query) ? permissions.CanRead(query) : permissions.CanSeeTokens();

        public RpcError? RequireWrite(PreparedQuery query) =>
            HasName(query) ? permissions.Require(AclResource.Query, AclAccess.Write, query.Name) : null;

        /// <summary>Whether the secrets of tokens are shown.</summary>
        public bool CanSeeTokens() => permissions.Allows(AclResource.Acl, AclAccess.Write, ""u8);

        /// <summary>
        /// A proxy receives the traffic of its destination, so registering a proxy requires write permission on both
        /// services. The catalog also accepts a destination for unknown kinds, and merges the destination's defaults
        /// into them.
        /// </summary>
        public RpcError? RequireWrite(NodeService service)
        {
            if (permissions.RequireServiceWrite(service.Service) is { } denial)
            {
                return denial;
            }

            var hasDestination =
                service
                is { Kind: ServiceKinds.ConnectProxy }
                    or { Kind: not ServiceKinds.Typical, Proxy.DestinationServiceName: not "" };
            if (
                hasDestination
                && permissions.RequireServiceWrite(service.Proxy.DestinationServiceName) is { } destinationDenial
            )
            {
                return destinationDenial;
            }

            return service.Kind == ServiceKinds.MeshGateway ? permissions.RequireMeshGatewayWrite() : null;
        }

        /// <summary>
        /// Proxies and peers send the traffic of all services to any instance that has the kind of a mesh gateway, so
        /// write permission on the instance's own name is not enough. Gateway tokens that predate <c>mesh:write</c> are
        /// accepted if they may write the default name of mesh gateways.
        /// </summary>
        private RpcError? RequireMeshGatewayWrite() =>
            permissions.Allows(AclResource.Service, AclAccess.Write, ServiceKinds.MeshGateway)
                ? null
                : permissions.Require(AclResource.Mesh, AclAccess.Write);

        /// <summary>
        /// A stored check requires write permission on its service, or on its node if it has no service.
        /// </summary>
        public RpcError? RequireWrite(HealthCheck check) =>
            check.ServiceID.Length > 0
                ? permissions.RequireServiceWrite(check.ServiceName)
                : permissions.RequireNodeWrite(check.Node);

        public RpcError? RequireServiceWrite(string service) =>
            permissions.Require(AclResource.Service, AclAccess.Write, service);

        public RpcError? RequireNodeWrite(string node) => permissions.Require(AclResource.Node, AclAccess.Write, node);

        /// <summary>
        /// Returns the items that the token may read. If it may read all of them, the result is the same list object,
        /// because HTTP and DNS cache encoded responses by the list's identity.
        /// </summary>
        public IReadOnlyList<T> Readable<T>(IReadOnlyList<T> items, Func<Authorizer, T, bool> canRead)
        {
            for (var at = 0; !permissions.AllowsEverything && at < items.Count; at++)
            {
                if (!canRead(permissions, items[at]))
                {
                    return Filter(permissions, items, canRead);
                }
            }

            return items;
        }
    }

    /// <summary>The name of a template may be empty. Such a template matches all names.</summary>
    private static bool HasName(PreparedQuery query) => query.Name.Length > 0 || query.Template.Type.Length > 0;

    private static List<T> Filter<T>(
        Authorizer permissions,
        IReadOnlyList<T> items,
        Func<Authorizer, T, bool> canRead
    ) => [.. items.Where(item => canRead(permissions, item))];
}
