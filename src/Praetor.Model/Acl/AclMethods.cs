using Praetor.Model.Rpc;

namespace Praetor.Model.Acl;

/// <summary>The RPC methods for ACLs: <c>ACL.*</c>.</summary>
public static class AclMethods
{
    internal static readonly MethodFamily Family = new() { ManagesAcls = true };

    /// <summary>Creates the first management token.</summary>
    public static readonly RpcMethod<AclBootstrapRequest, AclToken> BootstrapTokens = Family.Add<
        AclBootstrapRequest,
        AclToken
    >("ACL.BootstrapTokens", MethodTraits.Write);

    /// <summary>One token, by accessor or by secret.</summary>
    public static readonly RpcMethod<AclTokenReadRequest, AclTokenReply> TokenRead = Family.Add<
        AclTokenReadRequest,
        AclTokenReply
    >("ACL.TokenRead", MethodTraits.VitalRead);

    /// <summary>Creates or changes a token.</summary>
    public static readonly RpcMethod<AclTokenSetRequest, AclToken> TokenSet = Family.Add<AclTokenSetRequest, AclToken>(
        "ACL.TokenSet",
        MethodTraits.Write
    );

    /// <summary>Creates a token with the permissions of an existing token.</summary>
    public static readonly RpcMethod<AclTokenSetRequest, AclToken> TokenClone = Family.Add<
        AclTokenSetRequest,
        AclToken
    >("ACL.TokenClone", MethodTraits.Write);

    /// <summary>Deletes a token; the reply is its accessor.</summary>
    public static readonly RpcMethod<AclTokenDeleteRequest, string> TokenDelete = Family.Add<
        AclTokenDeleteRequest,
        string
    >("ACL.TokenDelete", MethodTraits.Write, WireCodecs.Text);

    /// <summary>Tokens in the order of their secrets.</summary>
    public static readonly RpcMethod<AclTokenListRequest, AclTokenListReply> TokenList = Family.Add<
        AclTokenListRequest,
        AclTokenListReply
    >("ACL.TokenList", MethodTraits.Read);

    /// <summary>Reads several tokens, and omits any that do not exist.</summary>
    public static readonly RpcMethod<AclTokenBatchRequest, AclTokenBatchReply> TokenBatchRead = Family.Add<
        AclTokenBatchRequest,
        AclTokenBatchReply
    >("ACL.TokenBatchRead", MethodTraits.Read);

    /// <summary>Issues a token of a team. Consul has neither this method nor the next two.</summary>
    public static readonly RpcMethod<TeamTokenCreateRequest, TeamToken> TeamTokenCreate = Family.Add<
        TeamTokenCreateRequest,
        TeamToken
    >("Praetor.TeamTokenCreate", MethodTraits.Write);

    /// <summary>A team's tokens without their secrets, the oldest first.</summary>
    public static readonly RpcMethod<TeamTokenListRequest, TeamTokenListReply> TeamTokenList = Family.Add<
        TeamTokenListRequest,
        TeamTokenListReply
    >("Praetor.TeamTokenList", MethodTraits.Read);

    public static readonly RpcMethod<TeamTokenDeleteRequest, EmptyReply> TeamTokenDelete = Family.Add<
        TeamTokenDeleteRequest,
        EmptyReply
    >("Praetor.TeamTokenDelete", MethodTraits.Write);

    public static readonly RpcMethod<AclPolicyReadRequest, AclPolicyReply> PolicyRead = Family.Add<
        AclPolicyReadRequest,
        AclPolicyReply
    >("ACL.PolicyRead", MethodTraits.Read);

    /// <summary>Creates or changes a policy.</summary>
    public static readonly RpcMethod<AclPolicySetRequest, AclPolicy> PolicySet = Family.Add<
        AclPolicySetRequest,
        AclPolicy
    >("ACL.PolicySet", MethodTraits.Write);

    /// <summary>Deletes a policy; the reply is its name.</summary>
    public static readonly RpcMethod<AclPolicyDeleteRequest, string> PolicyDelete = Family.Add<
        AclPolicyDeleteRequest,
        string
    >("ACL.PolicyDelete", MethodTraits.Write, WireCodecs.Text);

    /// <summary>All policies, without their rules.</summary>
    public static readonly RpcMethod<AclListRequest, AclPolicyListReply> PolicyList = Family.Add<
        AclListRequest,
        AclPolicyListReply
    >("ACL.PolicyList", MethodTraits.Read);

    /// <summary>Reads several policies, and omits any that do not exist.</summary>
    public static readonly RpcMethod<AclPolicyBatchRequest, AclPolicyBatchReply> PolicyBatchRead = Family.Add<
        AclPolicyBatchRequest,
        AclPolicyBatchReply
    >("ACL.PolicyBatchRead", MethodTraits.Read);

    /// <summary>Reads policies of the caller's own token. It requires no permission.</summary>
    public static readonly RpcMethod<AclPolicyBatchRequest, AclPolicyBatchReply> PolicyResolve = Family.Add<
        AclPolicyBatchRequest,
        AclPolicyBatchReply
    >("ACL.PolicyResolve", MethodTraits.VitalRead);

    public static readonly RpcMethod<AclRoleReadRequest, AclRoleReply> RoleRead = Family.Add<
        AclRoleReadRequest,
        AclRoleReply
    >("ACL.RoleRead", MethodTraits.Read);

    /// <summary>Creates or changes a role.</summary>
    public static readonly RpcMethod<AclRoleSetRequest, AclRole> RoleSet = Family.Add<AclRoleSetRequest, AclRole>(
        "ACL.RoleSet",
        MethodTraits.Write
    );

    /// <summary>Deletes a role; the reply is its name.</summary>
    public static readonly RpcMethod<AclRoleDeleteRequest, string> RoleDelete = Family.Add<
        AclRoleDeleteRequest,
        string
    >("ACL.RoleDelete", MethodTraits.Write, WireCodecs.Text);

    /// <summary>Lists all roles, or the roles that link to a policy.</summary>
    public static readonly RpcMethod<AclRoleListRequest, AclRoleListReply> RoleList = Family.Add<
        AclRoleListRequest,
        AclRoleListReply
    >("ACL.RoleList", MethodTraits.Read);

    /// <summary>Reads several roles, and omits any that do not exist.</summary>
    public static readonly RpcMethod<AclRoleBatchRequest, AclRoleListReply> RoleBatchRead = Family.Add<
        AclRoleBatchRequest,
        AclRoleListReply
    >("ACL.RoleBatchRead", MethodTraits.Read);

    /// <summary>Reads roles of the caller's own token. It requires no permission.</summary>
    public static readonly RpcMethod<AclRoleBatchRequest, AclRoleListReply> RoleResolve = Family.Add<
        AclRoleBatchRequest,
        AclRoleListReply
    >("ACL.RoleResolve", MethodTraits.VitalRead);

    public static readonly RpcMethod<AclBindingRuleReadRequest, AclBindingRuleReply> BindingRuleRead = Family.Add<
        AclBindingRuleReadRequest,
        AclBindingRuleReply
    >("ACL.BindingRuleRead", MethodTraits.Read);

    /// <summary>Creates or changes a binding rule.</summary>
    public static readonly RpcMethod<AclBindingRuleSetRequest, AclBindingRule> BindingRuleSet = Family.Add<
        AclBindingRuleSetRequest,
        AclBindingRule
    >("ACL.BindingRuleSet", MethodTraits.Write);

    /// <summary>Deletes a binding rule.</summary>
    public static readonly RpcMethod<AclBindingRuleDeleteRequest, bool> BindingRuleDelete = Family.Add<
        AclBindingRuleDeleteRequest,
        bool
    >("ACL.BindingRuleDelete", MethodTraits.Write, WireCodecs.Flag);

    /// <summary>Binding rules in the order of their IDs.</summary>
    public static readonly RpcMethod<AclBindingRuleListRequest, AclBindingRuleListReply> BindingRuleList = Family.Add<
        AclBindingRuleListRequest,
        AclBindingRuleListReply
    >("ACL.BindingRuleList", MethodTraits.Read);

    public static readonly RpcMethod<AclAuthMethodReadRequest, AclAuthMethodReply> AuthMethodRead = Family.Add<
        AclAuthMethodReadRequest,
        AclAuthMethodReply
    >("ACL.AuthMethodRead", MethodTraits.Read);

    /// <summary>Creates or changes an auth method.</summary>
    public static readonly RpcMethod<AclAuthMethodSetRequest, AclAuthMethod> AuthMethodSet = Family.Add<
        AclAuthMethodSetRequest,
        AclAuthMethod
    >("ACL.AuthMethodSet", MethodTraits.Write);

    /// <summary>Deletes an auth method.</summary>
    public static readonly RpcMethod<AclAuthMethodDeleteRequest, bool> AuthMethodDelete = Family.Add<
        AclAuthMethodDeleteRequest,
        bool
    >("ACL.AuthMethodDelete", MethodTraits.Write, WireCodecs.Flag);

    /// <summary>All auth methods, without their configuration.</summary>
    public static readonly RpcMethod<AclListRequest, AclAuthMethodListReply> AuthMethodList = Family.Add<
        AclListRequest,
        AclAuthMethodListReply
    >("ACL.AuthMethodList", MethodTraits.Read);

    /// <summary>Exchanges a credential for a token.</summary>
    public static readonly RpcMethod<AclLoginRequest, AclToken> Login = Family.Add<AclLoginRequest, AclToken>(
        "ACL.Login",
        MethodTraits.Write
    );

    /// <summary>Begins a login by OIDC. Consul's free edition has neither this method nor the next two.</summary>
    public static readonly RpcMethod<OidcAuthUrlRequest, OidcAuthUrlReply> OidcAuthUrl = Family.Add<
        OidcAuthUrlRequest,
        OidcAuthUrlReply
    >("ACL.OIDCAuthURL", MethodTraits.Write);

    /// <summary>Finishes a login by OIDC.</summary>
    public static readonly RpcMethod<OidcCallbackRequest, AclToken> OidcCallback = Family.Add<
        OidcCallbackRequest,
        AclToken
    >("ACL.OIDCCallback", MethodTraits.Write);

    /// <summary>The auth methods that a login page offers.</summary>
    public static readonly RpcMethod<AclListRequest, OidcAuthMethodListReply> OidcAuthMethods = Family.Add<
        AclListRequest,
        OidcAuthMethodListReply
    >("Internal.OIDCAuthMethods", MethodTraits.Read);

    /// <summary>Deletes the caller's token.</summary>
    public static readonly RpcMethod<AclLogoutRequest, bool> Logout = Family.Add<AclLogoutRequest, bool>(
        "ACL.Logout",
        MethodTraits.Write,
        WireCodecs.Flag
    );

    /// <summary>Checks which of several permissions the caller's token has.</summary>
    public static readonly RpcMethod<AclAuthorizeRequest, IReadOnlyList<AclAuthorization>?> Authorize = Family.Add<
        AclAuthorizeRequest,
        IReadOnlyList<AclAuthorization>?
    >("ACL.Authorize", MethodTraits.Read, WireCodecs.List(WireCodecs.Record<AclAuthorization>()));

    /// <summary>Returns the leader's progress in replicating ACLs from the primary datacenter.</summary>
    public static readonly RpcMethod<DCSpecificRequest, AclReplicationStatus> ReplicationStatus = Family.Add<
        DCSpecificRequest,
        AclReplicationStatus
    >("ACL.ReplicationStatus", MethodTraits.Read);
}
