using Praetor.Configuration.Schema;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys for the service mesh, cluster peering and the initial config entries.</summary>
internal static class ConnectKeys
{
    private static readonly KeyGroup Keys = new();

    [Setting<ConnectConfig>]
    public static readonly ConfigKey<bool> Enabled = Keys.Bool(
            "connect.enabled",
            true,
            "Enables the service mesh and its certificate authority (CA)."
        )
        .HasEffect();

    public static readonly ConfigKey<string> CaProvider = Keys.Text(
            "connect.ca_provider",
            "consul",
            "The initial CA provider: consul (built in) or vault. To change the provider of an existing cluster, "
                + "use praetor connect ca set-config."
        )
        .DefaultsIfEmpty()
        .HasEffect();

    public static readonly ConfigKey<ObjectNode> CaConfig = Keys.Opaque(
            "connect.ca_config",
            "The initial settings of the CA provider. A server reads files with Vault credentials only if this "
                + "setting names them."
        )
        .Secret()
        .HasEffect();

    [Setting<ConnectConfig>]
    public static readonly ConfigKey<bool> MeshGatewayWanFederation = Keys.Bool(
            "connect.enable_mesh_gateway_wan_federation",
            false,
            "Sends the servers' traffic to other datacenters through mesh gateways."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<string> VirtualIPRangeV4 = Keys.Text(
        "connect.virtual_ip_cidr_v4",
        "",
        "Ignored. Virtual IPv4 addresses are always in 240.0.0.0/4."
    );

    public static readonly ConfigKey<string> VirtualIPRangeV6 = Keys.Text(
        "connect.virtual_ip_cidr_v6",
        "",
        "Ignored. Virtual IPv6 addresses are always in 2000::ffff:0:0/100."
    );

    public static readonly ConfigKey<string> FederationStateSyncInterval = Keys.Text(
        "federation_state_anti_entropy_sync_interval",
        "",
        "Ignored. You cannot configure how often a datacenter publishes its mesh gateways."
    );

    public static readonly ConfigKey<GoDuration> TestCaLeafRootChangeSpread = Keys.Duration(
            "connect.test_ca_leaf_root_change_spread",
            "0s",
            "The period over which leaf certificates are renewed after a root rotation. You cannot change this value."
        )
        .Internal();

    [Setting<ConnectConfig>("IsPeeringEnabled")]
    public static readonly ConfigKey<bool> PeeringEnabled = Keys.Bool(
            "peering.enabled",
            true,
            "Enables cluster peering. Set it on the servers."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> TestAllowPeerRegistrations = Keys.Bool(
            "peering.test_allow_peer_registrations",
            false,
            "Allows catalog registrations on behalf of a peer, for tests. You cannot change this value."
        )
        .Internal();

    public static readonly ConfigKey<IReadOnlyList<ObjectNode>> BootstrapEntries = Keys.OpaqueList(
            "config_entries.bootstrap",
            "Config entries that the leader creates if they do not exist yet."
        )
        .Reloads()
        .ServerOnly()
        .HasEffect();

    /// <remarks>The setting also applies to the agent's gateways.</remarks>
    [Setting<ConnectConfig>("MergesServiceConfig")]
    public static readonly ConfigKey<bool> EnableCentralServiceConfig = Keys.Bool(
            "enable_central_service_config",
            true,
            "Merges the service-defaults and proxy-defaults config entries into the proxies that are registered "
                + "with this agent."
        )
        .HasEffect();

    public static KeyGroup Group => Keys;
}
