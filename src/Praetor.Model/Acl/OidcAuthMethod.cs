using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Acl;

/// <summary>What a login page may know about an auth method of the type <c>oidc</c> without a token.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record OidcAuthMethod
{
    public string Name { get; init; } = "";

    public string DisplayName { get; init; } = "";

    /// <summary>Consul's web UI chooses an icon by this field. Praetor does not distinguish providers.</summary>
    public string Kind { get; init; } = "oidc";
}

/// <summary>The reply of <c>Internal.OIDCAuthMethods</c>.</summary>
[WireRecord]
public sealed partial record OidcAuthMethodListReply : QueryMeta
{
    public IReadOnlyList<OidcAuthMethod>? AuthMethods { get; init; }
}
