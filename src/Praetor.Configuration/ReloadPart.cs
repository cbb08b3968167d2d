namespace Praetor.Configuration;

/// <summary>What a reload can change while the agent runs. One part may be several keys.</summary>
public enum ReloadPart
{
    /// <summary>The key needs a restart.</summary>
    None,

    /// <summary>How much is logged.</summary>
    Logging,

    /// <summary>The services that configuration files define.</summary>
    Services,

    /// <summary>The checks that configuration files define.</summary>
    Checks,

    /// <summary>The pairs that describe the node.</summary>
    NodeMeta,

    /// <summary>The agent's own ACL tokens.</summary>
    Tokens,

    /// <summary>Certificates, and whether peers must have one.</summary>
    Tls,

    /// <summary>The watches that configuration files define.</summary>
    Watches,

    /// <summary>How many HTTP connections a client may have.</summary>
    HttpConnections,

    /// <summary>How DNS questions are answered.</summary>
    Dns,

    /// <summary>How many requests a server takes.</summary>
    RequestLimits,

    /// <summary>How RPC is limited.</summary>
    RpcLimits,

    /// <summary>Configuration entries to make.</summary>
    ConfigEntries,

    /// <summary>The times of Raft, when snapshots are taken, and how much of the log they keep.</summary>
    Raft,

    /// <summary>The cache of the agent.</summary>
    Cache,

    /// <summary>Which metrics are let through.</summary>
    Telemetry,

    /// <summary>Whether output of checks is kept.</summary>
    CheckOutput,

    /// <summary>How often proxies are updated, and how many connections they may have.</summary>
    Xds,

    /// <summary>Whether profiles are served.</summary>
    Debug,

    /// <summary>The settings of the web console.</summary>
    Ui,
}
