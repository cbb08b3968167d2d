using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The identity of the node, and the mode in which the agent runs.</summary>
internal static class NodeKeys
{
    private static readonly KeyGroup Keys = new();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<string> Name = Keys.Text(
            "node_name",
            "",
            "The name of the node, which must be unique in the datacenter. The default is the host name."
        )
        .Flag("node")
        .Explain("The name can have up to 512 characters.")
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<string> Id = Keys.Text(
            "node_id",
            "",
            "The UUID of the node. By default, the agent generates an ID and saves it in data_dir."
        )
        .Flag("node-id")
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<bool> DisableHostId = Keys.Bool(
            "disable_host_node_id",
            true,
            "Generates a random node ID, instead of deriving the ID from the host."
        )
        .Flag("disable-host-node-id")
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<IReadOnlyDictionary<string, string>> Meta = Keys.Map(
            "node_meta",
            "Up to 64 key/value pairs that describe the node. Queries can filter by this metadata."
        )
        .Flag("node-meta")
        .Reloads()
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<string> Datacenter = Keys.Text(
            "datacenter",
            "dc1",
            "The name of the datacenter that the agent belongs to."
        )
        .Flag("datacenter")
        .Explain("The name can have up to 200 characters. An empty value is an error.")
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<string> PrimaryDatacenter = Keys.Text(
            "primary_datacenter",
            "",
            "The datacenter that is authoritative for ACLs, config entries and the root CA. The default is the "
                + "agent's own datacenter."
        )
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<string> Domain = Keys.Text(
            "domain",
            "consul.",
            "The DNS domain in which the agent resolves the names of services and nodes."
        )
        .Flag("domain")
        .Explain("An empty value means the root domain.")
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<string> AltDomain = Keys.Text(
            "alt_domain",
            "",
            "An additional DNS domain in which the agent resolves the same names."
        )
        .Flag("alt-domain")
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<string> DataDirectory = Keys.Text(
            "data_dir",
            "",
            "The directory in which the agent stores the state that must survive a restart. It has no default, and "
                + "is required unless you pass -dev."
        )
        .Flag("data-dir")
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<bool> Server = Keys.Bool(
            "server",
            false,
            "Runs the agent as a server instead of as a client agent."
        )
        .Flag("server")
        .InDev(true)
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<bool> Bootstrap = Keys.Bool(
            "bootstrap",
            false,
            "Lets this server start a new cluster and elect itself as the leader. Never set it on more than one server."
        )
        .Flag("bootstrap")
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<int> BootstrapExpect = Keys.Integer(
            "bootstrap_expect",
            0,
            "The number of servers that must have joined before a new cluster elects its first leader."
        )
        .Flag("bootstrap-expect")
        .Explain("With 0, the server waits to join an existing cluster.")
        .Explain("The minimum is 0.")
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<bool> ReadReplica = Keys.Bool(
            "read_replica",
            false,
            "Makes this server a read replica, which receives the data and serves reads, but never votes."
        )
        .Flag("read-replica")
        .Alias("non_voting_server")
        .ServerOnly()
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<string> ServerName = Keys.Text(
            "server_name",
            "",
            "The name that checks expect in certificates with enable_agent_tls_for_checks. The default is the node name."
        )
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<GoDuration> ServerRejoinAgeMax = Keys.Duration(
            "server_rejoin_age_max",
            "168h",
            "A server that has been offline for longer than this duration does not start with its old data. The "
                + "minimum is 6h."
        )
        .ServerOnly()
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<int> Protocol = Keys.Integer(
            "protocol",
            2,
            "The protocol version that the agent announces: 2 or 3."
        )
        .Flag("protocol")
        .DefaultsUnlessPositive()
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<string> PidFile = Keys.Text(
            "pid_file",
            "",
            "The file to which the agent writes its process ID."
        )
        .Flag("pid-file")
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<string> Region = Keys.Text(
            "locality.region",
            "",
            "The region in which the node runs."
        )
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<string> Zone = Keys.Text(
            "locality.zone",
            "",
            "The availability zone in which the node runs. Requires locality.region."
        )
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<bool> LeaveOnTerminate = Keys.Bool(
            "leave_on_terminate",
            false,
            "Makes the agent leave the cluster gracefully on SIGTERM. The default is true on client agents and "
                + "false on servers."
        )
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<bool> SkipLeaveOnInterrupt = Keys.Bool(
            "skip_leave_on_interrupt",
            false,
            "Makes the agent exit on SIGINT (Ctrl-C) without leaving the cluster. The default is true on servers "
                + "and false on client agents."
        )
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<bool> AutoReload = Keys.Bool(
            "auto_reload_config",
            false,
            "Reloads the configuration automatically when a configuration file changes. The TLS verification "
                + "settings, such as verify_incoming, are not reloaded automatically."
        )
        .Flag("auto-reload-config")
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<string>> Experiments = Keys.List(
        "experiments",
        "The names of Consul's experimental features to enable."
    );

    [Setting<NodeConfig>]
    public static readonly ConfigKey<bool> EnableDebug = Keys.Bool(
            "enable_debug",
            false,
            "Enables the profiling endpoints under /debug/pprof."
        )
        .Reloads()
        .InDev(true)
        .HasEffect();

    public static readonly ConfigKey<bool> DisableUpdateCheck = Keys.Bool(
        "disable_update_check",
        false,
        "Ignored. Praetor never checks for new versions."
    );

    public static readonly ConfigKey<bool> DisableAnonymousSignature = Keys.Bool(
            "disable_anonymous_signature",
            false,
            "Ignored. Praetor never sends an anonymous signature."
        )
        .InDev(true);

    [Setting<NodeConfig>]
    public static readonly ConfigKey<bool> DisableRemoteExec = Keys.Bool(
            "disable_remote_exec",
            true,
            "Makes the agent ignore commands from praetor exec."
        )
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<bool> DisableCoordinates = Keys.Bool(
            "disable_coordinates",
            false,
            "Stops the agent from sending its network coordinates, which are used to sort nodes by round-trip time."
        )
        .HasEffect();

    [Setting<NodeConfig>]
    public static readonly ConfigKey<bool> DisableHttpCharacterFilter = Keys.Bool(
            "disable_http_unprintable_char_filter",
            false,
            "Accepts unprintable characters in the paths of HTTP requests."
        )
        .HasEffect();

    public static KeyGroup Group => Keys;
}
