using Praetor.Model.Proxies;

namespace Praetor.Acl.Authorizer;

/// <summary>
/// Decides which tokens may read the state of a proxy and the traffic that the proxy has observed. The proxy's agent
/// and the leader apply the same rules.
/// </summary>
public static class ProxyPermissions
{
    /// <summary>
    /// Its notes are lines of the log of the agent that serves it. A stream whose proxy is not known could be that of
    /// any service.
    /// </summary>
    public static bool CanReadProxy(this Authorizer permissions, ProxyStatus proxy, string agent) =>
        permissions.Allows(AclResource.Agent, AclAccess.Read, agent)
        && permissions.CanReadNode(proxy.Node)
        && (
            proxy.Service.Length > 0
                ? permissions.CanReadService(proxy.Service)
                : permissions.AllowsPrefix(AclResource.Service, AclAccess.Read, [])
        );

    /// <summary>The counts of denied calls show what the destination's intentions are.</summary>
    public static bool CanReadTraffic(this Authorizer permissions, (string Source, string Destination) edge) =>
        permissions.CanReadService(edge.Source)
        && permissions.CanReadService(edge.Destination)
        && permissions.Allows(AclResource.Intention, AclAccess.Read, edge.Destination);
}
