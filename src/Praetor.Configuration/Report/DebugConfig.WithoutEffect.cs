using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Setting = (string Name, object? Value);

namespace Praetor.Configuration.Report;

// The keys without effect are shown as they are configured: clients expect every name.
public sealed partial class DebugConfig
{
    private IEnumerable<Setting> Mesh =>
        [
            ("ConnectEnabled", _config.Connect.Enabled),
            ("ConnectCAProvider", _read.IsSet(ConnectKeys.CaProvider) ? _read.Get(ConnectKeys.CaProvider) : ""),
            // Only the names: which values are secret depends on the provider.
            (
                "ConnectCAConfig",
                UntypedValue
                    .Map(_read.Get(ConnectKeys.CaConfig))
                    .ToDictionary(static it => it.Key, static _ => DebugJson.Hidden)
            ),
            ("ConnectMeshGatewayWANFederationEnabled", _config.Connect.MeshGatewayWanFederation),
            ("ConnectTestCALeafRootChangeSpread", _read.Get(ConnectKeys.TestCaLeafRootChangeSpread)),
            ("LocalProxyConfigResyncInterval", "30s"),
            ("PeeringEnabled", _read.Get(ConnectKeys.PeeringEnabled)),
            ("PeeringTestAllowPeerRegistrations", _read.Get(ConnectKeys.TestAllowPeerRegistrations)),
            ("PrimaryGateways", _read.Get(JoinKeys.PrimaryGateways).Select(WithoutSecrets)),
            ("PrimaryGatewaysInterval", _read.Get(JoinKeys.PrimaryGatewaysInterval)),
            ("AutoEncryptTLS", _read.Get(AutoEncryptKeys.Tls)),
            ("AutoEncryptAllowTLS", _read.Get(AutoEncryptKeys.AllowTls)),
            ("AutoEncryptDNSSAN", _read.Get(AutoEncryptKeys.DnsSan)),
            ("AutoEncryptIPSAN", _read.Get(AutoEncryptKeys.IPSan)),
        ];

    private IEnumerable<Setting> AutoConfig =>
        [
            ("AutoConfig.Enabled", _read.Get(AutoConfigKeys.Enabled)),
            ("AutoConfig.IntroTokenFile", _read.Get(AutoConfigKeys.IntroTokenFile)),
            ("AutoConfig.DNSSANs", _read.Get(AutoConfigKeys.DnsSans)),
            ("AutoConfig.IPSANs", _read.Get(AutoConfigKeys.IPSans)),
            ("AutoConfig.Authorizer.Enabled", _read.Get(AutoConfigKeys.AuthorizationEnabled)),
            ("AutoConfig.Authorizer.AllowReuse", _read.Get(AutoConfigKeys.AllowReuse)),
            ("AutoConfig.Authorizer.ClaimAssertions", _read.Get(AutoConfigKeys.ClaimAssertions)),
            ("AutoConfig.IntroToken", DebugJson.Hidden),
            ("AutoConfig.ServerAddresses", _read.Get(AutoConfigKeys.ServerAddresses).Select(WithoutSecrets)),
            ("AutoConfig.Authorizer.AuthMethod", Tree(AuthMethod)),
        ];

    private IEnumerable<Setting> AuthMethod =>
        [
            ("Name", "Auto Config Authorizer"),
            ("Type", "jwt"),
            ("DisplayName", ""),
            ("Description", ""),
            ("MaxTokenTTL", GoDuration.Zero),
            ("TokenLocality", ""),
            ("EnterpriseMeta", EmptyMap),
            ("ACLAuthMethodEnterpriseFields", EmptyMap),
            ("RaftIndex.CreateIndex", 0),
            ("RaftIndex.ModifyIndex", 0),
            ("Config.BoundIssuer", _read.Get(AutoConfigKeys.BoundIssuer)),
            ("Config.JWKSURL", _read.Get(AutoConfigKeys.JwksUrl)),
            ("Config.JWKSCACert", _read.Get(AutoConfigKeys.JwksCaCertificate)),
            ("Config.OIDCDiscoveryURL", _read.Get(AutoConfigKeys.OidcDiscoveryUrl)),
            ("Config.OIDCDiscoveryCACert", _read.Get(AutoConfigKeys.OidcDiscoveryCaCertificate)),
            ("Config.BoundAudiences", NullUnlessSet(AutoConfigKeys.BoundAudiences)),
            ("Config.ClaimMappings", NullUnlessSet(AutoConfigKeys.ClaimMappings)),
            ("Config.ListClaimMappings", NullUnlessSet(AutoConfigKeys.ListClaimMappings)),
            ("Config.JWTSupportedAlgs", NullUnlessSet(AutoConfigKeys.JwtSupportedAlgorithms)),
            ("Config.JWTValidationPubKeys", NullUnlessSet(AutoConfigKeys.JwtValidationPublicKeys)),
            ("Config.ClockSkewLeeway", _read.Get(AutoConfigKeys.ClockSkewLeeway).Nanoseconds),
            ("Config.ExpirationLeeway", _read.Get(AutoConfigKeys.ExpirationLeeway).Nanoseconds),
            ("Config.NotBeforeLeeway", _read.Get(AutoConfigKeys.NotBeforeLeeway).Nanoseconds),
        ];

    private IEnumerable<Setting> Foreign =>
        [
            ("Cloud.ResourceID", _read.Get(ForeignKeys.CloudResourceId)),
            ("Cloud.ClientID", _read.Get(ForeignKeys.CloudClientId)),
            ("Cloud.Hostname", _read.Get(ForeignKeys.CloudHostname)),
            ("Cloud.AuthURL", _read.Get(ForeignKeys.CloudAuthUrl)),
            ("Cloud.ScadaAddress", _read.Get(ForeignKeys.CloudScadaAddress)),
            ("Cloud.NodeID", _read.Get(ForeignKeys.CloudNodeId)),
            ("Cloud.NodeName", _config.Node.Name),
            ("Cloud.ClientSecret", DebugJson.Hidden),
            ("Cloud.ManagementToken", DebugJson.Hidden),
            ("Cloud.TLSConfig", null),
            ("Telemetry.CirconusAPIToken", DebugJson.Hidden),
            ("Telemetry.CirconusAPIApp", _read.Get(TelemetryKeys.CirconusApiApp)),
            ("Telemetry.CirconusAPIURL", _read.Get(TelemetryKeys.CirconusApiUrl)),
            ("Telemetry.CirconusBrokerID", _read.Get(TelemetryKeys.CirconusBrokerId)),
            ("Telemetry.CirconusBrokerSelectTag", _read.Get(TelemetryKeys.CirconusBrokerSelectTag)),
            ("Telemetry.CirconusCheckDisplayName", _read.Get(TelemetryKeys.CirconusCheckDisplayName)),
            (
                "Telemetry.CirconusCheckForceMetricActivation",
                _read.Get(TelemetryKeys.CirconusCheckForceMetricActivation)
            ),
            ("Telemetry.CirconusCheckID", _read.Get(TelemetryKeys.CirconusCheckId)),
            ("Telemetry.CirconusCheckInstanceID", _read.Get(TelemetryKeys.CirconusCheckInstanceId)),
            ("Telemetry.CirconusCheckSearchTag", _read.Get(TelemetryKeys.CirconusCheckSearchTag)),
            ("Telemetry.CirconusCheckTags", _read.Get(TelemetryKeys.CirconusCheckTags)),
            ("Telemetry.CirconusSubmissionInterval", _read.Get(TelemetryKeys.CirconusSubmissionInterval)),
            ("Telemetry.CirconusSubmissionURL", _read.Get(TelemetryKeys.CirconusSubmissionUrl)),
            ("AutopilotDisableUpgradeMigration", _read.Get(AutopilotKeys.DisableUpgradeMigration)),
            ("AutopilotRedundancyZoneTag", _read.Get(AutopilotKeys.RedundancyZoneTag)),
            ("AutopilotUpgradeVersionTag", _read.Get(AutopilotKeys.UpgradeVersionTag)),
            ("DisableUpdateCheck", _read.Get(NodeKeys.DisableUpdateCheck)),
            ("DisableAnonymousSignature", _read.Get(NodeKeys.DisableAnonymousSignature)),
            ("Experiments", _read.Get(NodeKeys.Experiments)),
            ("SegmentLimit", _read.Get(InternalKeys.SegmentLimit)),
            ("SegmentNameLimit", _read.Get(InternalKeys.SegmentNameLimit)),
            ("SegmentName", ""),
            ("Segments", EmptyList),
            ("Reporting.License.Enabled", false),
            ("EnterpriseRuntimeConfig", EmptyMap),
        ];

    private object? NullUnlessSet<T>(ConfigKey<T> key) => _read.IsSet(key) ? _read.Get(key) : null;
}
