using Praetor.Model.Proxies;

namespace Praetor.Acl.Authorizer;

/// <summary>
/// Decides which tokens may read the state of a proxy and the traffic that the proxy has observed. The proxy's agent
/// and the leader apply the same rules.
/// </summary>
public static class ProxyPermissions
{
    /// <summary>
    /// Also requires <c>agent:read</c>, because a proxy's notes are log lines of its agent. A stream with an unknown
    /// proxy could belong to any service, so it requires read permission on all services.
    /// </summary>
    public static bool CanReadProxy(this Authorizer permissions, ProxyStatus proxy, string agent) =>
        permissions.Allows(AclResource.Agent, AclAccess.Read, agent)
        && permissions.CanReadNode(proxy.Node)
        && (
            proxy.Service.Length > 0
                ? permissions.CanReadService(proxy.Service)
                : permissions.AllowsPrefix(AclResource.Service, AclAccess.Read, [])
        );

    /// <summary>
    /// Also requires permission to read the destination's intentions, because the counts of denied calls reveal them.
    /// Calls without a destination need only the permission for their source.
    /// </summary>
    public static bool CanReadTraffic(this Authorizer permissions, (string Source, string Destination) edge) =>
        permissions.CanReadService(edge.Source)
        && (
            edge.Destination.Length == 0
            || (
                permissions.CanReadService(edge.Destination)
                && permissions.Allows(AclResource.Intention, AclAccess.Read, edge.Destination)
            )
        );
}
