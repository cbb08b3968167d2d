namespace Praetor.Configuration;

/// <summary>What a reload can change while the agent runs. One part may be several keys.</summary>
public enum ReloadPart
{
    /// <summary>The key needs a restart.</summary>
    None,

    /// <summary>The setting <c>log_level</c>.</summary>
    Logging,

    /// <summary>The services that configuration files define.</summary>
    Services,

    /// <summary>The checks that configuration files define.</summary>
    Checks,

    /// <summary>The setting <c>node_meta</c>.</summary>
    NodeMeta,

    /// <summary>The agent's own ACL tokens.</summary>
    Tokens,

    /// <summary>Certificates, and whether peers must have one.</summary>
    Tls,

    /// <summary>The watches that configuration files define.</summary>
    Watches,

    /// <summary>How many HTTP connections a client may have.</summary>
    HttpConnections,

    /// <summary>The settings of the DNS server.</summary>
    Dns,

    /// <summary>The request rate limits, the queue timeout and the state quota.</summary>
    RequestLimits,

    /// <summary>How RPC is limited.</summary>
    RpcLimits,

    /// <summary>The setting <c>config_entries.bootstrap</c>.</summary>
    ConfigEntries,

    /// <summary>Raft's timeouts, when snapshots are taken, and how much of the log they keep.</summary>
    Raft,

    /// <summary>The cache of the agent.</summary>
    Cache,

    /// <summary>The prefix filter for metrics.</summary>
    Telemetry,

    /// <summary>Whether output of checks is kept.</summary>
    CheckOutput,

    /// <summary>How often proxies are updated, and how many connections they may have.</summary>
    Xds,

    /// <summary>Whether profiles are served.</summary>
    Debug,

    /// <summary>The settings of the web UI.</summary>
    Ui,
}
