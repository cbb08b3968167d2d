using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Network;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Journal;
using Praetor.Model.Services;
using Praetor.Model.Watches;

namespace Praetor.Configuration;

/// <summary>
/// An agent's complete, validated and immutable configuration. Each component receives only its own section.
/// </summary>
public sealed record AgentConfig
{
    /// <summary>Whether the agent runs with <c>-dev</c>: in memory, alone, on loopback.</summary>
    public required bool DevMode { get; init; }

    /// <summary>The identity of the node, and the mode in which the agent runs.</summary>
    public required NodeConfig Node { get; init; }

    public required PortsConfig Ports { get; init; }

    /// <summary>Which addresses listeners bind and which the agent advertises.</summary>
    public required AddressesConfig Addresses { get; init; }

    public required JoinConfig Join { get; init; }

    public required AclConfig Acl { get; init; }

    public required AuditConfig Audit { get; init; }

    /// <summary>The backups that a server takes while it leads; null to follow the cluster's plan.</summary>
    public required BackupPlan? Backups { get; init; }

    /// <summary>Has only the S3 access key, which also applies to the plan that the cluster stores.</summary>
    public required BackupPlace BackupCredentials { get; init; }

    /// <summary>Whether this server follows a backup plan while it is the leader.</summary>
    public required bool TakesBackups { get; init; }

    public required JournalSettings Journal { get; init; }

    /// <summary>TLS of listeners, and of connections to servers.</summary>
    public required TlsSettings Tls { get; init; }

    public required EncryptionConfig Encryption { get; init; }

    /// <summary>Certificates that clients get from servers.</summary>
    public required AutoEncryptConfig AutoEncrypt { get; init; }

    public required MachinesConfig Machines { get; init; }

    /// <summary>Configuration that clients get from servers.</summary>
    public required AutoConfigConfig AutoConfig { get; init; }

    public required DnsConfig Dns { get; init; }

    public required HttpConfig Http { get; init; }

    /// <summary>Limits of connections, requests and sizes.</summary>
    public required LimitsConfig Limits { get; init; }

    /// <summary>Timeouts and modes of the internal protocols.</summary>
    public required PerformanceConfig Performance { get; init; }

    /// <summary>The settings of the Raft log and its snapshots.</summary>
    public required RaftConfig Raft { get; init; }

    public required GossipConfig Gossip { get; init; }

    /// <summary>The initial autopilot configuration.</summary>
    public required AutopilotSeed Autopilot { get; init; }

    /// <summary>The mesh and peering.</summary>
    public required ConnectConfig Connect { get; init; }

    public required UiConfig Ui { get; init; }

    public required LoggingConfig Logging { get; init; }

    /// <summary>Which metrics are reported, and to whom.</summary>
    public required TelemetryConfig Telemetry { get; init; }

    /// <summary>The settings that apply to all health checks.</summary>
    public required ChecksConfig Checks { get; init; }

    /// <summary>Fixed settings that users cannot change.</summary>
    public required InternalConfig Internal { get; init; }

    /// <summary>The services that files define, in the order of the files.</summary>
    public required IReadOnlyList<ServiceDefinition> Services { get; init; }

    /// <summary>The checks that files define outside services, in the order of the files.</summary>
    public required IReadOnlyList<CheckDefinition> CheckDefinitions { get; init; }

    /// <summary>The watches that files define, in the order of the files.</summary>
    public required IReadOnlyList<WatchDefinition> Watches { get; init; }

    /// <summary>The config entries that a new leader creates if they do not exist.</summary>
    public required IReadOnlyList<ConfigEntry> BootstrapEntries { get; init; }

    /// <summary>The warnings for the operator, in the order in which they were found.</summary>
    public required IReadOnlyList<string> Warnings { get; init; }

    /// <summary>The explicitly set values, for comparing configurations key by key.</summary>
    internal RawConfig Raw { get; init; } = RawConfig.Empty;

    internal IReadOnlyList<RawConfig> RawChecks => Raw.Get(DefinitionKeys.Checks);

    /// <summary>
    /// Returns the <see cref="Warnings"/> about settings that request behavior that Praetor does not have.
    /// </summary>
    public IEnumerable<ConfigProblem> WarningsAboutIgnoredKeys() => IgnoredKeys.Unfulfilled(Raw);

    /// <inheritdoc cref="ConfigProblem.Source"/>
    public string GetSource(string key) => Raw.Find(key)?.Source ?? "";
}
