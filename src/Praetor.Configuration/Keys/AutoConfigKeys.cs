using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>auto_config</c>.</summary>
internal static class AutoConfigKeys
{
    private static readonly KeyGroup Keys = new();

    [Setting<AutoConfigConfig>]
    public static readonly ConfigKey<bool> Enabled = Keys.Bool(
            "auto_config.enabled",
            false,
            "Makes this client agent fetch its security settings and TLS certificate from the servers."
        )
        .ClientOnly()
        .HasEffect();

    /// <remarks>The value is empty if the JWT is in a file or in the environment.</remarks>
    [Setting<AutoConfigConfig>]
    public static readonly ConfigKey<string> IntroToken = Keys.Text(
            "auto_config.intro_token",
            "",
            "The JSON Web Token (JWT) that authenticates the auto_config request. The environment variable "
                + "CONSUL_INTRO_TOKEN overrides it."
        )
        .Secret()
        .ClientOnly()
        .HasEffect();

    [Setting<AutoConfigConfig>]
    public static readonly ConfigKey<string> IntroTokenFile = Keys.Text(
            "auto_config.intro_token_file",
            "",
            "A file that contains the JWT for the auto_config request."
        )
        .ClientOnly()
        .HasEffect();

    [Setting<AutoConfigConfig>]
    public static readonly ConfigKey<IReadOnlyList<string>> ServerAddresses = Keys.List(
            "auto_config.server_addresses",
            "The servers that receive the auto_config request. Each item is an address with an optional port, or "
                + "a cloud auto-join string as in retry_join."
        )
        .ClientOnly()
        .HasEffect();

    [Setting<AutoConfigConfig>("DnsNames")]
    public static readonly ConfigKey<IReadOnlyList<string>> DnsSans = Keys.List(
            "auto_config.dns_sans",
            "Additional DNS names to request for the client agent's certificate."
        )
        .ClientOnly()
        .HasEffect();

    [Setting<AutoConfigConfig>("Addresses")]
    public static readonly ConfigKey<IReadOnlyList<string>> IPSans = Keys.List(
            "auto_config.ip_sans",
            "Additional IP addresses to request for the client agent's certificate."
        )
        .ClientOnly()
        .HasEffect();

    [Setting<AutoConfigConfig>("Authorizes")]
    public static readonly ConfigKey<bool> AuthorizationEnabled = Keys.Bool(
            "auto_config.authorization.enabled",
            false,
            "Makes this server accept auto_config requests from client agents."
        )
        .ServerOnly()
        .HasEffect();

    [Setting<AutoConfigConfig>("Assertions")]
    public static readonly ConfigKey<IReadOnlyList<string>> ClaimAssertions = Keys.List(
            "auto_config.authorization.static.claim_assertions",
            "Filter expressions that the JWT's claims must satisfy. ${node} stands for the node name of the client agent."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<bool> AllowReuse = Keys.Bool(
            "auto_config.authorization.static.allow_reuse",
            false,
            "Ignored. As in Consul, a JWT can always be used more than once."
        )
        .ServerOnly();

    public static readonly ConfigKey<IReadOnlyList<string>> JwtSupportedAlgorithms = Keys.List(
            "auto_config.authorization.static.jwt_supported_algs",
            "The signature algorithms that the JWT may use, such as RS256."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<string>> BoundAudiences = Keys.List(
            "auto_config.authorization.static.bound_audiences",
            "The audiences that the JWT's aud claim may name."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyDictionary<string, string>> ClaimMappings = Keys.Map(
            "auto_config.authorization.static.claim_mappings",
            "Maps claims of the JWT to variables that claim_assertions can use as value.NAME."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyDictionary<string, string>> ListClaimMappings = Keys.Map(
            "auto_config.authorization.static.list_claim_mappings",
            "Maps list claims of the JWT to variables that claim_assertions can use as list.NAME."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<string> OidcDiscoveryUrl = Keys.Text(
            "auto_config.authorization.static.oidc_discovery_url",
            "",
            "The OIDC discovery URL through which the server finds the keys that verify the JWT."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<string> OidcDiscoveryCaCertificate = Keys.Text(
            "auto_config.authorization.static.oidc_discovery_ca_cert",
            "",
            "The CA certificate, in PEM, that verifies the TLS connection to oidc_discovery_url."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<string> JwksUrl = Keys.Text(
            "auto_config.authorization.static.jwks_url",
            "",
            "The URL of the JSON Web Key Set (JWKS) that verifies the JWT."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<string> JwksCaCertificate = Keys.Text(
            "auto_config.authorization.static.jwks_ca_cert",
            "",
            "The CA certificate, in PEM, that verifies the TLS connection to jwks_url."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<string>> JwtValidationPublicKeys = Keys.List(
            "auto_config.authorization.static.jwt_validation_pub_keys",
            "The public keys, in PEM, that verify the JWT."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<string> BoundIssuer = Keys.Text(
            "auto_config.authorization.static.bound_issuer",
            "",
            "The value that the JWT's iss claim must have."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<GoDuration> ExpirationLeeway = Keys.Duration(
            "auto_config.authorization.static.expiration_leeway",
            "0s",
            "The tolerance that applies to the JWT's expiry time (exp)."
        )
        .Explain("0 means 150s, and a negative value means no tolerance.")
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<GoDuration> NotBeforeLeeway = Keys.Duration(
            "auto_config.authorization.static.not_before_leeway",
            "0s",
            "The tolerance that applies to the JWT's start time (nbf)."
        )
        .Explain("0 means 150s, and a negative value means no tolerance.")
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<GoDuration> ClockSkewLeeway = Keys.Duration(
            "auto_config.authorization.static.clock_skew_leeway",
            "0s",
            "The tolerance for a difference between the clocks of the server and the JWT's issuer."
        )
        .Explain("0 means 60s, and a negative value means no tolerance.")
        .ServerOnly()
        .HasEffect();

    public static KeyGroup Group => Keys;
}
