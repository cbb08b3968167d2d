using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>Begins a login with an auth method of the type <c>oidc</c>.</summary>
[WireRecord]
public sealed partial record OidcAuthUrlRequest : AclWrite
{
    public OidcAuthUrlParameters Auth { get; init; } = OidcAuthUrlParameters.Empty;
}

/// <summary>The body of <c>/v1/acl/oidc/auth-url</c>.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLOIDCAuthURLParams")]
public sealed partial record OidcAuthUrlParameters
{
    /// <inheritdoc cref="AclLoginParameters.AuthMethod"/>
    public string AuthMethod { get; init; } = "";

    /// <summary>
    /// The URL to which the provider sends the browser after the login. The URL must be in the auth method's
    /// <c>AllowedRedirectURIs</c>.
    /// </summary>
    [FieldName("RedirectURI")]
    public string RedirectUri { get; init; } = "";

    /// <summary>
    /// A secret that the client must repeat in the callback, so that an attacker who sees the redirect cannot finish
    /// the login.
    /// </summary>
    public string ClientNonce { get; init; } = "";

    /// <inheritdoc cref="AclLoginParameters.Meta"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Meta { get; init; }
}

/// <summary>The provider's page at which the user signs in.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record OidcAuthUrlReply
{
    /// <summary>The URL of the provider's login page.</summary>
    [FieldName("AuthURL")]
    public string AuthUrl { get; init; } = "";
}
