using Praetor.Acl.Authorizer;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Rpc;
using Praetor.State;

namespace Praetor.Server.Catalog;

/// <summary>
/// Checks an ACL permission both for the name in a request and for the stored name. The two can differ, because the
/// store finds records regardless of case, while an ACL rule grants only its own spelling.
/// </summary>
internal static class StoredNamePermissions
{
    extension(Authorizer permissions)
    {
        /// <summary>Requires the permission to write a node or its sessions.</summary>
        public RpcError? RequireWriteOnNode(StateView view, AclResource resource, string node)
        {
            if (permissions.Require(resource, AclAccess.Write, node) is { } denial)
            {
                return denial;
            }

            return view.FindNodeByName(node, peer: "") is { } stored
                ? permissions.Require(resource, AclAccess.Write, stored.Name)
                : null;
        }

        /// <summary>
        /// Requires the permission to read what is derived from the <c>service-defaults</c> of a service.
        /// </summary>
        public RpcError? RequireDefaultsRead(StateView view, string service)
        {
            if (permissions.Require(AclResource.Service, AclAccess.Read, service) is { } denial)
            {
                return denial;
            }

            return view.ConfigEntry(null, ConfigEntryKinds.ServiceDefaults, service).Value is { } stored
                ? permissions.Require(AclResource.Service, AclAccess.Read, stored.Name)
                : null;
        }

        /// <summary>Requires the permission to read which services a gateway serves.</summary>
        public RpcError? RequireGatewayRead(StateView view, string gateway) =>
            (
                (string[])
                    [ConfigEntryKinds.IngressGateway, ConfigEntryKinds.TerminatingGateway, ConfigEntryKinds.ApiGateway]
            )
                .Select(kind =>
                    permissions.RequireEntryRead(kind, view.ConfigEntry(null, kind, gateway).Value?.Name ?? gateway)
                )
                .Prepend(permissions.Require(AclResource.Service, AclAccess.Read, gateway))
                .FirstOrDefault(static denial => denial is not null);

        /// <summary>
        /// Requires the permission to read the discovery chain of a service. A config entry that routes requests to the
        /// service needs the same permission.
        /// </summary>
        public RpcError? RequireChainRead(StateView view, string service)
        {
            if (permissions.RequireDefaultsRead(view, service) is { } ofDefaults)
            {
                return ofDefaults;
            }

            foreach (var kind in RoutingEntries.Kinds)
            {
                if (
                    view.ConfigEntry(null, kind, service).Value is { } stored
                    && permissions.RequireEntryRead(kind, stored.Name) is { } denial
                )
                {
                    return denial;
                }
            }

            return null;
        }
    }
}
