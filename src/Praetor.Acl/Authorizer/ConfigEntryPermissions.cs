using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.Rpc;

namespace Praetor.Acl.Authorizer;

/// <summary>Decides whether a token may read or write a config entry.</summary>
public static class ConfigEntryPermissions
{
    extension(Authorizer permissions)
    {
        public bool CanRead(ConfigEntry entry) => permissions.RequireEntryRead(entry.Kind, entry.Name) is null;

        /// <summary>
        /// Checks read permission on a config entry that may not exist. A denial must not reveal whether it exists.
        /// </summary>
        public RpcError? RequireEntryRead(string kind, string name) =>
            kind switch
            {
                // Every proxy needs them.
                ConfigEntryKinds.ProxyDefaults or ConfigEntryKinds.Mesh => null,
                ConfigEntryKinds.JwtProvider when permissions.AllowsAny(AclResource.Service, AclAccess.Write) => null,
                ConfigEntryKinds.ServiceIntentions => permissions.Require(AclResource.Intention, AclAccess.Read, name),
                ConfigEntryKinds.InlineCertificate => permissions.RequirePrivateKeyRead(),
                ConfigEntryKinds.IngressGateway
                or ConfigEntryKinds.TerminatingGateway
                or ConfigEntryKinds.ApiGateway
                or ConfigEntryKinds.BoundApiGateway => permissions.Require(AclResource.Service, AclAccess.Read, name),
                _ when IsOfService(kind) => permissions.Require(AclResource.Service, AclAccess.Read, name),
                _ => permissions.Require(AclResource.Mesh, AclAccess.Read),
            };

        /// <summary>
        /// Requires <c>mesh:read</c>, but does not let <c>operator:read</c> stand in for it, because monitoring systems
        /// have that permission. A token that may write the key may read it, because Terraform reads back what it writes.
        /// </summary>
        private RpcError? RequirePrivateKeyRead()
        {
            if (permissions.Require(AclResource.Mesh, AclAccess.Read) is { } denial)
            {
                return denial;
            }

            if (!permissions.Rules.ReadsMeshOnlyAsOperator || permissions.Allows(AclResource.Mesh, AclAccess.Write, ""))
            {
                return null;
            }

            var lack = permissions.Denial(AclResource.Mesh, AclAccess.Read);
            return lack with
            {
                Text =
                    $"{lack.Text.TrimEnd('.')}. An inline-certificate contains a private key, which operator = \"read\" "
                    + "does not reveal. Add the rule mesh = \"read\" to the token's policy",
            };
        }

        public RpcError? RequireWrite(ConfigEntry entry)
        {
            if (entry.Kind == ConfigEntryKinds.BoundApiGateway)
            {
                return new RpcError(RpcErrorCode.PermissionDenied, BoundApiGateway.OnlyByController);
            }

            if (entry.Kind == ConfigEntryKinds.ServiceIntentions)
            {
                return permissions.Require(AclResource.Intention, AclAccess.Write, entry.Name);
            }

            if (IsOfService(entry.Kind))
            {
                return permissions.Require(AclResource.Service, AclAccess.Write, entry.Name);
            }

            return permissions.Require(AclResource.Mesh, AclAccess.Write);
        }

        /// <summary>
        /// Requires <c>mesh:write</c> if <see cref="Model.Proxies.ProxyCode"/> has found code in a config entry or a
        /// registration.
        /// </summary>
        public RpcError? RequireForCode(IEnumerable<string> code) =>
            !permissions.Allows(AclResource.Mesh, AclAccess.Write, "") && code.Any()
                ? permissions.Denial(AclResource.Mesh, AclAccess.Write)
                : null;
    }

    /// <summary>
    /// Whether a kind of config entry belongs to the service of the same name, as routers and resolvers do.
    /// </summary>
    public static bool IsOfService(string kind) => kind.StartsWith("service-", StringComparison.Ordinal);
}
