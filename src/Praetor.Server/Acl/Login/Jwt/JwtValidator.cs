using Praetor.Acl.Jwt;
using Praetor.Model.Acl.AuthMethodConfigs;

namespace Praetor.Server.Acl.Login.Jwt;

/// <summary>
/// Validates logins of the auth method type <c>jwt</c>. The bearer token must be signed with a configured key or with a
/// key that the provider publishes.
/// </summary>
internal sealed class JwtValidator : IValidator
{
    private const string KeySetSetting = "JWKSURL";

    private readonly JwtConfig _config;
    private readonly TimeProvider _time;
    private readonly List<VerificationKey> _configured;
    private readonly PublishedKeys? _published;

    /// <exception cref="AuthMethodException">The configuration is invalid.</exception>
    public JwtValidator(JwtConfig config, LoginSeams seams)
    {
        (_config, _time) = (config, seams.Time);
        CheckKeySource(config);
        _configured = [.. (config.JwtValidationPubKeys ?? []).Select(ParseKey)];
        if (UsesDiscovery)
        {
            _published = new OpenIdProvider(config, seams).Keys;
        }
        else if (config.JwksUrl.Length > 0)
        {
            var url = ProviderClient.ParseUrl(config.JwksUrl, KeySetSetting);
            _published = new PublishedKeys(
                new ProviderClient(seams, config.JwksCACert),
                () => Task.FromResult(url),
                seams
            );
        }

        ClaimRules.CheckConfig(config);
    }

    public LoginIdentity EmptyIdentity => ClaimsIdentity.Create(default, _config);

    private bool UsesDiscovery => _config.OidcDiscoveryUrl.Length > 0;

    public Task CheckProviderAsync(CancellationToken cancellationToken) =>
        _published?.CheckAsync(UsesDiscovery ? OpenIdProvider.Setting : KeySetSetting, cancellationToken)
        ?? Task.CompletedTask;

    public async Task<LoginIdentity> ValidateAsync(string bearerToken, CancellationToken cancellationToken)
    {
        AuthMethodException.ThrowIf(bearerToken.Length == 0, "missing jwt");
        var token = SignedToken.Parse(bearerToken);
        ClaimRules.CheckAlgorithm(token, _config);
        var isSigned = _published is null
            ? _configured.Exists(key => key.HasSigned(token))
            : await _published.HaveSignedAsync(token, cancellationToken);
        AuthMethodException.ThrowIf(!isSigned, ClaimRules.BadSignature);

        var claims = ForeignJson.Read(token.Payload);
        AuthMethodException.ThrowIf(
            claims["aud"].Items.Count > 0 && _config.BoundAudiences is not { Count: > 0 },
            "audience claim found in JWT but no audiences are bound"
        );
        ClaimRules.CheckIssuer(claims, _config.BoundIssuer);
        ClaimRules.CheckIssuer(claims, _config.OidcDiscoveryUrl);
        ClaimRules.CheckTimes(claims, new Leeways(_config), _time.GetUtcNow());
        ClaimRules.CheckAudience(claims, _config.BoundAudiences);
        return ClaimsIdentity.Create(claims, _config);
    }

    private static void CheckKeySource(JwtConfig config)
    {
        int[] sources =
        [
            config.JwtValidationPubKeys?.Count ?? 0,
            config.JwksUrl.Length,
            config.OidcDiscoveryUrl.Length,
        ];
        AuthMethodException.ThrowIf(
            sources.Count(static length => length > 0) != 1,
            "exactly one of 'JWTValidationPubKeys', 'JWKSURL', or 'OIDCDiscoveryURL' must be set for type \"jwt\""
        );
        AuthMethodException.ThrowIf(
            config is { JwksCACert: not "", JwksUrl: "" },
            "'JWKSCACert' should not be set unless 'JWKSURL' is set"
        );
        AuthMethodException.ThrowIf(
            config is { OidcDiscoveryCACert: not "", OidcDiscoveryUrl: "" },
            "'OIDCDiscoveryCACert' should not be set unless 'OIDCDiscoveryURL' is set"
        );
        AuthMethodException.ThrowIf(
            config.JwksCACert.Length > 0 && !ProviderClient.HasCertificates(config.JwksCACert),
            "error checking JWKSCACert: could not parse CA PEM value successfully"
        );
    }

    private static VerificationKey ParseKey(string pem, int index)
    {
        // The base64 of the header that each Ed25519 public key begins with (RFC 8410, section 10.1).
        var reason = pem.Contains("MCowBQYDK2VwAyEA", StringComparison.Ordinal)
            ? "Ed25519 keys are not supported"
            : "data does not contain any valid RSA, ECDSA, or ED25519 public keys";
        return VerificationKey.FromPem(pem)
            ?? throw new AuthMethodException($"error parsing public key JWTValidationPubKeys[{index}]: {reason}");
    }
}
