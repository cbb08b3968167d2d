using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Model.Acl.AuthMethodConfigs;

namespace Praetor.Configuration;

/// <summary>Configuration that clients get from servers.</summary>
public sealed partial record AutoConfigConfig
{
    public static AutoConfigConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>How the server verifies the JWTs of those requests.</summary>
    public required JwtConfig Jwt { get; init; }

    internal static AutoConfigConfig Read(ConfigReader read) => new(read) { Jwt = ReadJwt(read) };

    private static JwtConfig ReadJwt(ConfigReader read) =>
        new()
        {
            JwtValidationPubKeys = read.Get(AutoConfigKeys.JwtValidationPublicKeys),
            JwksUrl = read.Get(AutoConfigKeys.JwksUrl),
            JwksCACert = read.Get(AutoConfigKeys.JwksCaCertificate),
            OidcDiscoveryUrl = read.Get(AutoConfigKeys.OidcDiscoveryUrl),
            OidcDiscoveryCACert = read.Get(AutoConfigKeys.OidcDiscoveryCaCertificate),
            JwtSupportedAlgs = read.Get(AutoConfigKeys.JwtSupportedAlgorithms),
            BoundIssuer = read.Get(AutoConfigKeys.BoundIssuer),
            BoundAudiences = read.Get(AutoConfigKeys.BoundAudiences),
            ClaimMappings = read.Get(AutoConfigKeys.ClaimMappings),
            ListClaimMappings = read.Get(AutoConfigKeys.ListClaimMappings),
            ExpirationLeeway = read.Get(AutoConfigKeys.ExpirationLeeway).Nanoseconds,
            NotBeforeLeeway = read.Get(AutoConfigKeys.NotBeforeLeeway).Nanoseconds,
            ClockSkewLeeway = read.Get(AutoConfigKeys.ClockSkewLeeway).Nanoseconds,
        };
}
