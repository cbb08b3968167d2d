using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl.AuthMethodConfigs;

/// <summary>The keys that the auth methods of the types <c>jwt</c> and <c>oidc</c> share.</summary>
public abstract record ClaimsConfig
{
    /// <summary>The issuer: the URL without <c>/.well-known/openid-configuration</c>.</summary>
    [FieldName("OIDCDiscoveryURL")]
    public string OidcDiscoveryUrl { get; init; } = "";

    [FieldName("OIDCDiscoveryCACert")]
    public string OidcDiscoveryCACert { get; init; } = "";

    /// <summary>If the list is empty, every algorithm that fits the key is accepted.</summary>
    [FieldName("JWTSupportedAlgs")]
    public IReadOnlyList<string>? JwtSupportedAlgs { get; init; }

    public IReadOnlyList<string>? BoundAudiences { get; init; }

    /// <summary>
    /// Maps the name of a claim, or a JSON pointer, to the name after <c>value.</c> in binding rules.
    /// </summary>
    public IReadOnlyDictionary<string, string>? ClaimMappings { get; init; }

    /// <summary>Maps the name of a claim, or a JSON pointer, to the name after <c>list.</c> in selectors.</summary>
    public IReadOnlyDictionary<string, string>? ListClaimMappings { get; init; }
}
