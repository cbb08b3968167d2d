using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>The identity of the node, and the mode in which the agent runs.</summary>
public sealed record NodeConfig
{
    public static NodeConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>Name of the node; the host name when absent.</summary>
    public required string Name { get; init; }

    /// <summary>The node's UUID. If empty, the agent generates one and saves it in <c>data_dir</c>.</summary>
    public required string Id { get; init; }

    /// <summary>Whether the node ID is random instead of derived from the host.</summary>
    public required bool DisableHostId { get; init; }

    /// <summary>Pairs that describe the node, 64 at most.</summary>
    public required IReadOnlyDictionary<string, string> Meta { get; init; }

    public required string Datacenter { get; init; }

    /// <summary>The datacenter that is authoritative for ACLs and the CA. The default is the agent's own.</summary>
    public required string PrimaryDatacenter { get; init; }

    /// <summary>The DNS domain that the agent serves.</summary>
    public required string Domain { get; init; }

    /// <summary>An additional DNS domain that the agent serves.</summary>
    public required string AltDomain { get; init; }

    /// <summary>The directory for the state that must survive a restart.</summary>
    public required string DataDirectory { get; init; }

    /// <summary>Run as a server instead of a client.</summary>
    public required bool Server { get; init; }

    /// <summary>Whether this server may start a new cluster and elect itself.</summary>
    public required bool Bootstrap { get; init; }

    /// <summary>How many servers to wait for before the first election.</summary>
    public required int BootstrapExpect { get; init; }

    /// <summary>Whether this server never votes, and only serves reads.</summary>
    public required bool ReadReplica { get; init; }

    /// <summary>
    /// The name that checks expect in certificates if they use the agent's TLS; empty for the node name.
    /// </summary>
    public required string ServerName { get; init; }

    /// <summary>
    /// A server that has been offline for longer does not start with its old data. The minimum is 6h.
    /// </summary>
    public required GoDuration ServerRejoinAgeMax { get; init; }

    /// <summary>Version of the gossip protocol.</summary>
    public required int Protocol { get; init; }

    public required string Region { get; init; }

    /// <summary>The availability zone. It requires a region.</summary>
    public required string Zone { get; init; }

    /// <summary>Leave the cluster on SIGTERM; true on clients unless set.</summary>
    public required bool LeaveOnTerminate { get; init; }

    /// <summary>Do not leave the cluster on SIGINT; true on servers unless set.</summary>
    public required bool SkipLeaveOnInterrupt { get; init; }

    /// <summary>File that the process ID is written to; empty for none.</summary>
    public required string PidFile { get; init; }

    /// <summary>Reload when configuration files change.</summary>
    public required bool AutoReload { get; init; }

    /// <summary>Serve profiles of the process.</summary>
    public required bool EnableDebug { get; init; }

    /// <summary>Whether the agent ignores commands from <c>praetor exec</c>.</summary>
    public required bool DisableRemoteExec { get; init; }

    /// <summary>Do not send network coordinates.</summary>
    public required bool DisableCoordinates { get; init; }

    /// <summary>Accept unprintable characters in HTTP paths.</summary>
    public required bool DisableHttpCharacterFilter { get; init; }

    internal static NodeConfig Read(ConfigReader read) =>
        new()
        {
            Name = read.Get(NodeKeys.Name),
            Id = read.Get(NodeKeys.Id),
            DisableHostId = read.Get(NodeKeys.DisableHostId),
            Meta = read.Get(NodeKeys.Meta),
            Datacenter = read.Get(NodeKeys.Datacenter),
            PrimaryDatacenter = read.Get(NodeKeys.PrimaryDatacenter),
            Domain = read.Get(NodeKeys.Domain),
            AltDomain = read.Get(NodeKeys.AltDomain),
            DataDirectory = read.Get(NodeKeys.DataDirectory),
            Server = read.Get(NodeKeys.Server),
            Bootstrap = read.Get(NodeKeys.Bootstrap),
            BootstrapExpect = read.Get(NodeKeys.BootstrapExpect),
            ReadReplica = read.Get(NodeKeys.ReadReplica),
            ServerName = read.Get(NodeKeys.ServerName),
            ServerRejoinAgeMax = read.Get(NodeKeys.ServerRejoinAgeMax),
            Protocol = read.Get(NodeKeys.Protocol),
            Region = read.Get(NodeKeys.Region),
            Zone = read.Get(NodeKeys.Zone),
            LeaveOnTerminate = read.Get(NodeKeys.LeaveOnTerminate),
            SkipLeaveOnInterrupt = read.Get(NodeKeys.SkipLeaveOnInterrupt),
            PidFile = read.Get(NodeKeys.PidFile),
            AutoReload = read.Get(NodeKeys.AutoReload),
            EnableDebug = read.Get(NodeKeys.EnableDebug),
            DisableRemoteExec = read.Get(NodeKeys.DisableRemoteExec),
            DisableCoordinates = read.Get(NodeKeys.DisableCoordinates),
            DisableHttpCharacterFilter = read.Get(NodeKeys.DisableHttpCharacterFilter),
        };
}
