using Praetor.Acl.Jwt;
using Praetor.Foundation.Text;
using Praetor.Model.Acl.AuthMethodConfigs;

namespace Praetor.Server.Acl.Login.Jwt;

/// <summary>
/// The checks that <c>jwt</c> and <c>oidc</c> share, with Consul's texts. Each throws
/// <see cref="AuthMethodException"/>.
/// </summary>
internal static class ClaimRules
{
    public const string BadSignature = "no known key successfully validated the token signature";

    private const string Invalid = "error validating claims: square/go-jose/jwt: validation failed,";

    public static void CheckConfig(ClaimsConfig config)
    {
        if (
            config.JwtSupportedAlgs?.Except(SignedToken.Algorithms, StringComparer.Ordinal).FirstOrDefault() is
            { } unknown
        )
        {
            throw new AuthMethodException($"Invalid supported algorithm: {unknown}");
        }

        CheckTargets(config.ClaimMappings, nameof(config.ClaimMappings));
        CheckTargets(config.ListClaimMappings, nameof(config.ListClaimMappings));
    }

    public static void CheckAlgorithm(SignedToken token, ClaimsConfig config)
    {
        var allowed = config.JwtSupportedAlgs is { Count: > 0 } listed ? listed : SignedToken.Algorithms;
        AuthMethodException.ThrowIf(!allowed.Contains(token.Algorithm, StringComparer.Ordinal), BadSignature);
    }

    /// <summary>Checks the <c>iss</c> claim, unless the expected issuer is empty.</summary>
    public static void CheckIssuer(ForeignJson claims, string issuer) =>
        AuthMethodException.ThrowIf(
            issuer.Length > 0 && claims["iss"].Text != issuer,
            $"{Invalid} invalid issuer claim (iss)"
        );

    /// <summary>An empty list accepts any audience.</summary>
    public static void CheckAudience(ForeignJson claims, IReadOnlyList<string>? bound) =>
        AuthMethodException.ThrowIf(
            bound is { Count: > 0 }
                && !claims["aud"]
                    .Items.Any(audience =>
                        audience.Value is string text && bound.Contains(text, StringComparer.Ordinal)
                    ),
            "error validating claims: aud claim does not match any bound audience"
        );

    /// <summary>
    /// Checks the token's validity period. A missing <c>nbf</c> or <c>exp</c> claim is derived from the other time
    /// claims.
    /// </summary>
    public static void CheckTimes(ForeignJson claims, Leeways leeways, DateTimeOffset time)
    {
        var (issued, start, end) = (ReadSeconds(claims["iat"]), ReadSeconds(claims["nbf"]), ReadSeconds(claims["exp"]));
        AuthMethodException.ThrowIf(
            (issued ?? start ?? end) is null,
            "no issue time, notbefore, or expiration time encoded in token"
        );
        end ??= Math.Max(issued ?? 0, start ?? 0) + leeways.Expiration;
        start ??= issued ?? end - leeways.NotBefore;

        var now = (time - DateTimeOffset.UnixEpoch).TotalSeconds;
        AuthMethodException.ThrowIf(now + leeways.ClockSkew < start, $"{Invalid} token not valid yet (nbf)");
        AuthMethodException.ThrowIf(now - leeways.ClockSkew > end, $"{Invalid} token is expired (exp)");
        AuthMethodException.ThrowIf(now + leeways.ClockSkew < issued, $"{Invalid} token issued in the future (iat)");
    }

    private static void CheckTargets(IReadOnlyDictionary<string, string>? mappings, string setting)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        if (mappings?.Values.FirstOrDefault(target => !seen.Add(target)) is { } repeated)
        {
            throw new AuthMethodException($"{setting} contains multiple mappings for key {GoQuote.Quote(repeated)}");
        }
    }

    private static double? ReadSeconds(ForeignJson claim) =>
        claim.Value switch
        {
            null or 0d => null,
            double seconds => seconds,
            _ => throw new AuthMethodException("error validating claims: iat, nbf and exp must be numbers"),
        };
}
