using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl.AuthMethodConfigs;

/// <summary>The <c>Config</c> of an auth method of the type <c>jwt</c>.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record JwtConfig : ClaimsConfig
{
    /// <summary>Public keys or certificates, as PEM.</summary>
    [FieldName("JWTValidationPubKeys")]
    public IReadOnlyList<string>? JwtValidationPubKeys { get; init; }

    [FieldName("JWKSURL")]
    public string JwksUrl { get; init; } = "";

    [FieldName("JWKSCACert")]
    public string JwksCACert { get; init; } = "";

    public string BoundIssuer { get; init; } = "";

    /// <summary>
    /// How long a token without <c>exp</c> is valid. Leeways are nanoseconds; zero is the default, and a negative one
    /// is none.
    /// </summary>
    public long ExpirationLeeway { get; init; }

    /// <summary>How long before its <c>exp</c> a token without <c>nbf</c> and <c>iat</c> is valid.</summary>
    public long NotBeforeLeeway { get; init; }

    public long ClockSkewLeeway { get; init; }
}
