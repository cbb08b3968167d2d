using Praetor.Model.Proxies;

namespace Praetor.Acl.Authorizer;

/// <summary>Who may see the state of a proxy, on its agent and on the leader, and the traffic that it has observed.</summary>
public static class ProxyRights
{
    /// <summary>Its notes are lines of the log of the agent that serves it. A stream whose proxy is not known could be that of any service.</summary>
    public static bool CanReadProxy(this Authorizer rights, ProxyStatus proxy, string agent) =>
        rights.Allows(AclResource.Agent, AclAccess.Read, agent)
        && rights.CanReadNode(proxy.Node)
        && (
            proxy.Service.Length > 0
                ? rights.CanReadService(proxy.Service)
                : rights.AllowsPrefix(AclResource.Service, AclAccess.Read, [])
        );

    /// <summary>The counts of denied calls show what the destination's intentions are.</summary>
    public static bool CanReadTraffic(this Authorizer rights, (string Source, string Destination) edge) =>
        rights.CanReadService(edge.Source)
        && rights.CanReadService(edge.Destination)
        && rights.Allows(AclResource.Intention, AclAccess.Read, edge.Destination);
}
