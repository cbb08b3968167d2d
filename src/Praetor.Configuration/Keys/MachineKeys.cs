using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>machines</c>, which Consul does not have.</summary>
internal static class MachineKeys
{
    private static readonly KeyGroup Keys = new();

    /// <remarks>The value is empty if this agent does not have the key.</remarks>
    [Setting<MachinesConfig>]
    public static readonly ConfigKey<string> CAKeyFile = Keys.Text(
            "machines.ca_key_file",
            "",
            "The private key file of the first CA certificate in ca_file. With this key, a server accepts join "
                + "tokens, and creates and renews its own cert_file."
        )
        .ServerOnly()
        .HasEffect();

    /// <remarks>This was the cluster's gossip key at the time when this agent was set up.</remarks>
    [Setting<MachinesConfig>]
    public static readonly ConfigKey<string> InitialGossipKey = Keys.Text(
            "machines.initial_gossip_key",
            "",
            "The gossip key from `praetor init` or `praetor join`, which is the default for encrypt. With this "
                + "setting, an agent that has no keyring file first tries to fetch the current keys from the servers."
        )
        .Secret()
        .HasEffect();

    [Setting<MachinesConfig>("RemembersServers")]
    public static readonly ConfigKey<bool> RememberServers = Keys.Bool(
            "machines.remember_servers",
            false,
            "Saves the addresses of the known servers, and adds them to retry_join at the next start."
        )
        .HasEffect();

    [Setting<MachinesConfig>("RestrictsRemoteChecks")]
    public static readonly ConfigKey<bool> RestrictRemoteChecks = Keys.Bool(
            "machines.restrict_remote_checks",
            false,
            "Requires node:write on this node for a request from another host that registers a health check, other "
                + "than a TTL check or an alias check. The default TCP check of a sidecar counts too. The setting "
                + "has no effect without ACLs."
        )
        .HasEffect();

    /// <remarks>The agent gets that token from the servers.</remarks>
    [Setting<MachinesConfig>("UsesClusterDnsToken")]
    public static readonly ConfigKey<bool> UseClusterDnsToken = Keys.Bool(
            "machines.use_cluster_dns_token",
            false,
            "Answers DNS queries with the token of `praetor settings dns`, unless acl.tokens.dns is set. The agent's "
                + "token needs node:write on its own node."
        )
        .HasEffect();

    public static KeyGroup Group => Keys;
}
