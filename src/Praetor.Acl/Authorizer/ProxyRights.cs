using Praetor.Model.Proxies;

namespace Praetor.Acl.Authorizer;

/// <summary>Who may see the state of a proxy, on its agent and on the leader.</summary>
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
}
