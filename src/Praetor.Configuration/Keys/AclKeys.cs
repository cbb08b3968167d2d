using Praetor.Configuration.Schema;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>acl</c>.</summary>
internal static class AclKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<bool> Enabled = Keys.Bool(
            "acl.enabled",
            false,
            "Enables access control lists (ACLs), so that the ACL token of a request determines what the request may do."
        )
        .HasEffect();

    public static readonly ConfigKey<string> DefaultPolicy = Keys.Text(
            "acl.default_policy",
            "allow",
            "The decision when no ACL rule matches a request: allow or deny."
        )
        .Explain("An empty value is an error.")
        .HasEffect();

    public static readonly ConfigKey<string> DownPolicy = Keys.Text(
            "acl.down_policy",
            "extend-cache",
            "What the agent does when it cannot resolve a token because the servers are unreachable. allow and "
                + "deny apply to every such request. extend-cache keeps using expired cache entries. async-cache does "
                + "the same, and also refreshes expired entries in the background."
        )
        .Explain("An empty value is an error.")
        .HasEffect();

    public static readonly ConfigKey<GoDuration> TokenTtl = Keys.Duration(
            "acl.token_ttl",
            "30s",
            "How long the agent caches an ACL token that it has fetched from the servers."
        )
        .AtZero("disables the cache")
        .HasEffect();

    public static readonly ConfigKey<GoDuration> PolicyTtl = Keys.Duration(
            "acl.policy_ttl",
            "30s",
            "How long the agent caches an ACL policy that it has fetched from the servers."
        )
        .AtZero("disables the cache")
        .HasEffect();

    public static readonly ConfigKey<GoDuration> RoleTtl = Keys.Duration(
            "acl.role_ttl",
            "0s",
            "How long the agent caches an ACL role that it has fetched from the servers. 0 disables the cache."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> EnableKeyListPolicy = Keys.Bool(
            "acl.enable_key_list_policy",
            false,
            "Requires the list access level for recursive reads and key listings in the KV store."
        )
        .HasEffect();

    [Setting<AclConfig>("PersistsTokens")]
    public static readonly ConfigKey<bool> EnableTokenPersistence = Keys.Bool(
            "acl.enable_token_persistence",
            false,
            "Saves tokens that are set through the API in data_dir, so that the agent keeps them after a restart."
        )
        .Reloads()
        .HasEffect();

    public static readonly ConfigKey<bool> EnableTokenReplication = Keys.Bool(
            "acl.enable_token_replication",
            false,
            "Replicates global ACL tokens from the primary datacenter to this secondary datacenter."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<string> InitialManagement = Keys.Text(
            "acl.tokens.initial_management",
            "",
            "The secret of a management token that the leader creates. This is an alternative to running praetor "
                + "acl bootstrap."
        )
        .Secret()
        .ServerOnly()
        .HasEffect();

    [Setting<AclConfig>]
    public static readonly ConfigKey<string> DefaultToken = Keys.Text(
            "acl.tokens.default",
            "",
            "The ACL token that the agent uses for requests that have no token."
        )
        .Secret()
        .Reloads()
        .HasEffect();

    [Setting<AclConfig>]
    public static readonly ConfigKey<string> Agent = Keys.Text(
            "acl.tokens.agent",
            "",
            "The ACL token for the agent's own operations, such as registering its node. The default is "
                + "acl.tokens.default."
        )
        .Secret()
        .Reloads()
        .HasEffect();

    [Setting<AclConfig>]
    public static readonly ConfigKey<string> AgentRecovery = Keys.Text(
            "acl.tokens.agent_recovery",
            "",
            "An ACL token that this agent validates by itself. Use it for the agent's own endpoints while the "
                + "servers are unreachable."
        )
        .Secret()
        .Reloads()
        .HasEffect();

    [Setting<AclConfig>]
    public static readonly ConfigKey<string> Replication = Keys.Text(
            "acl.tokens.replication",
            "",
            "The ACL token with which a secondary datacenter replicates data from the primary datacenter."
        )
        .Secret()
        .Reloads()
        .ServerOnly()
        .HasEffect();

    [Setting<AclConfig>]
    public static readonly ConfigKey<string> ConfigFileRegistration = Keys.Text(
            "acl.tokens.config_file_service_registration",
            "",
            "The ACL token that registers the services and checks from configuration files, unless a definition "
                + "has its own token."
        )
        .Secret()
        .Reloads()
        .HasEffect();

    [Setting<AclConfig>]
    public static readonly ConfigKey<string> Dns = Keys.Text(
            "acl.tokens.dns",
            "",
            "The ACL token with which the agent resolves DNS queries. The default is acl.tokens.default."
        )
        .Secret()
        .Reloads()
        .HasEffect();

    public static readonly ConfigKey<string> DefaultIntentionPolicy = Keys.Text(
            "default_intention_policy",
            "",
            "The decision when no intention matches a connection in the service mesh: allow or deny. The default "
                + "follows acl.default_policy."
        )
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<ObjectNode>> ManagedServiceProvider = Keys.OpaqueList(
            "acl.tokens.managed_service_provider",
            "Ignored. This is a feature of Consul Enterprise."
        )
        .Enterprise();

    public static readonly ConfigKey<bool> MspDisableBootstrap = Keys.Bool(
            "acl.msp_disable_bootstrap",
            false,
            "Ignored. This is a feature of Consul Enterprise."
        )
        .Enterprise();

    public static KeyGroup Group => Keys;
}
