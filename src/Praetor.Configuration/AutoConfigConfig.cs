using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Model.Acl.AuthMethodConfigs;

namespace Praetor.Configuration;

/// <summary>Configuration that clients get from servers.</summary>
public sealed record AutoConfigConfig
{
    public static AutoConfigConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>Get the configuration of this client from the servers.</summary>
    public required bool Enabled { get; init; }

    /// <summary>The JWT that introduces this client; empty if it is in a file or in the environment.</summary>
    public required string IntroToken { get; init; }

    public required string IntroTokenFile { get; init; }

    /// <summary>Hosts with or without a port, and entries that name a provider, as in <c>retry_join</c>.</summary>
    public required IReadOnlyList<string> ServerAddresses { get; init; }

    /// <summary>Further names in this client's certificate.</summary>
    public required IReadOnlyList<string> DnsNames { get; init; }

    /// <summary>Further IP addresses in this client's certificate.</summary>
    public required IReadOnlyList<string> Addresses { get; init; }

    /// <summary>Whether this server accepts <c>auto_config</c> requests.</summary>
    public required bool Authorizes { get; init; }

    /// <summary>How the server verifies the JWTs of those requests.</summary>
    public required JwtConfig Jwt { get; init; }

    /// <summary>The conditions that a JWT's claims must satisfy.</summary>
    public required IReadOnlyList<string> Assertions { get; init; }

    internal static AutoConfigConfig Read(ConfigReader read) =>
        new()
        {
            Enabled = read.Get(AutoConfigKeys.Enabled),
            IntroToken = read.Get(AutoConfigKeys.IntroToken),
            IntroTokenFile = read.Get(AutoConfigKeys.IntroTokenFile),
            ServerAddresses = read.Get(AutoConfigKeys.ServerAddresses),
            DnsNames = read.Get(AutoConfigKeys.DnsSans),
            Addresses = read.Get(AutoConfigKeys.IPSans),
            Authorizes = read.Get(AutoConfigKeys.AuthorizationEnabled),
            Jwt = ReadJwt(read),
            Assertions = read.Get(AutoConfigKeys.ClaimAssertions),
        };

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
