using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>Finishes the login that an <see cref="OidcAuthUrlRequest"/> began.</summary>
[WireRecord]
public sealed partial record OidcCallbackRequest : AclWrite
{
    public OidcCallbackParameters Auth { get; init; } = OidcCallbackParameters.Empty;
}

/// <summary>
/// The body of <c>/v1/acl/oidc/callback</c>. State and code are from the query of the provider's redirect.
/// </summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLOIDCCallbackParams")]
public sealed partial record OidcCallbackParameters
{
    /// <inheritdoc cref="AclLoginParameters.AuthMethod"/>
    public string AuthMethod { get; init; } = "";

    /// <summary>The <c>state</c> query parameter of the provider's redirect.</summary>
    public string State { get; init; } = "";

    /// <summary>The <c>code</c> query parameter of the provider's redirect.</summary>
    public string Code { get; init; } = "";

    /// <summary>The <c>ClientNonce</c> with which the client started the login.</summary>
    public string ClientNonce { get; init; } = "";
}
