using Praetor.Acl.Tokens;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Journal;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Versions;
using Praetor.Server.AutoConfig;
using Praetor.Server.Requests;

namespace Praetor.Server;

/// <summary>The part of the agent's configuration that a server uses.</summary>
public sealed record ServerSettings
{
    /// <summary>The agent's node name in the catalog.</summary>
    public required string NodeName { get; init; }

    /// <summary>The datacenter this server serves.</summary>
    public required string Datacenter { get; init; }

    /// <summary>The datacenter that handles all writes of config entries. Empty means this datacenter.</summary>
    public string PrimaryDatacenter { get; init; } = "";

    /// <summary>Whether this datacenter is the primary one.</summary>
    public bool IsPrimary => PrimaryDatacenter.Length == 0 || PrimaryDatacenter == Datacenter;

    /// <summary>Whether the servers of other datacenters are reached only through mesh gateways.</summary>
    public bool FederatesThroughGateways { get; init; }

    /// <summary>ACLs are disabled by default.</summary>
    public AclSettings Acl { get; init; } = new();

    /// <summary>
    /// Whether the service mesh is on (<c>connect.enabled</c>). Without it intentions cannot be read or changed.
    /// </summary>
    public bool IsMeshEnabled => CA is not null;

    /// <summary>Whether this cluster may have peers (<c>peering.enabled</c>).</summary>
    public bool IsPeeringEnabled { get; init; } = true;

    /// <summary>Whether this server has a gRPC port with TLS, at which peers can reach it.</summary>
    public bool HasGrpcTls { get; init; } = true;

    /// <summary>This server's locality, which is sent to peers. Null if it is not configured.</summary>
    public Locality? Locality { get; init; }

    /// <summary>
    /// Whether this datacenter stores ACL tokens. If not, the primary datacenter resolves every token, and local tokens
    /// are unavailable.
    /// </summary>
    public bool HasLocalTokens => IsPrimary || Acl.EnableTokenReplication;

    /// <summary>The config entries that a new leader writes if they are missing.</summary>
    public IReadOnlyList<ConfigEntry> BootstrapEntries { get; init; } = [];

    /// <summary>
    /// How many voters must be present to bootstrap the cluster (<c>bootstrap_expect</c>). It is 1 for a server that
    /// bootstraps alone (<c>bootstrap</c> and <c>-dev</c>), and 0 for a server that waits until a leader adds it.
    /// </summary>
    public int BootstrapExpect { get; init; }

    /// <summary>
    /// The configuration of autopilot that the first leader writes; operators change it later by the API.
    /// </summary>
    public AutopilotConfig Autopilot { get; init; } =
        new()
        {
            CleanupDeadServers = true,
            LastContactThreshold = GoDuration.FromMilliseconds(200),
            MaxTrailingLogs = 250,
            ServerStabilizationTime = GoDuration.FromSeconds(10),
        };

    /// <summary>The default and maximum wait times of a blocking query.</summary>
    public WaitSettings QueryWaits { get; init; } = new(TimeSpan.FromSeconds(300), TimeSpan.FromSeconds(600));

    /// <summary>The shortest time to live of a session.</summary>
    public TimeSpan SessionTtlMin { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long coordinates are collected before they are written.</summary>
    public TimeSpan CoordinatePeriod { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How many coordinates one log entry holds.</summary>
    public int CoordinateBatchSize { get; init; } = 128;

    /// <summary>The most coordinate batches that are written in one period.</summary>
    public int CoordinateBatchesMax { get; init; } = 5;

    /// <summary>The initial rate limits, which <see cref="PraetorServer.LimitRequests"/> can replace.</summary>
    public RequestLimits RequestLimits { get; init; } = RequestLimits.None;

    /// <summary>The memory that the process may use. The default quota and the sizes of feeds depend on it.</summary>
    public long MemoryBytes { get; init; } = HeapLimit.Bytes;

    /// <summary>
    /// The quota of the state in bytes; 0 for <see cref="DefaultQuotaFor"/>, and negative for no quota.
    /// </summary>
    public long StateBytesMax { get; init; }

    /// <summary>
    /// The highest cluster version whose data the server loads. A simulation of an older server lowers it.
    /// </summary>
    public int ClusterVersionMax { get; init; } = ClusterVersions.Latest;

    /// <summary>40% of the heap limit. A server holds two states while it restores a snapshot.</summary>
    public static long DefaultQuotaFor(long heapBytes) => MemoryShares.State.ToBytes(heapBytes);

    /// <summary>How long a request waits for a leader before it fails.</summary>
    public TimeSpan RpcHoldTimeout { get; init; } = TimeSpan.FromSeconds(7);

    /// <summary>The pause between two comparisons of the servers' logs; null for no comparisons.</summary>
    public TimeSpan? LogVerificationInterval { get; init; }

    /// <summary>
    /// The configuration of the certificate authority that the first leader stores; null if the mesh is turned off.
    /// </summary>
    public CAConfiguration? CA { get; init; }

    /// <summary>
    /// Whether client agents get their certificates here with a token (<c>auto_encrypt.allow_tls</c>).
    /// </summary>
    public bool AllowsAutoEncrypt { get; init; }

    /// <summary>The settings for serving <c>auto_config</c> requests, or null to reject them.</summary>
    public AutoConfigSettings? AutoConfig { get; init; }

    /// <summary>The DNS domain of the agents, which is part of the names in the certificates of servers.</summary>
    public string Domain { get; init; } = "consul";

    /// <summary>The backups that the leader takes; null for none.</summary>
    public BackupPlan? Backups { get; init; }

    public JournalSettings Journal { get; init; } = JournalSettings.Off;

    /// <summary>
    /// Whether a request for the named datacenter must be forwarded. An empty name means the local datacenter.
    /// </summary>
    internal bool IsOtherDatacenter(string name) => name is { Length: > 0 } && name != Datacenter;
}
