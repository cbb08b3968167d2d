using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Operations;

/// <summary><see cref="AutopilotState"/> as the HTTP API shows it (<c>/v1/operator/autopilot/state</c>).</summary>
[JsonRecord(GoType = "api.AutopilotState")]
public sealed partial record AutopilotReport
{
    /// <summary>Whether all servers are healthy.</summary>
    public bool Healthy { get; init; }

    /// <summary>The number of servers that can fail without a loss of quorum.</summary>
    public int FailureTolerance { get; init; }

    /// <summary>This number always equals <c>FailureTolerance</c>, because Praetor has no redundancy zones.</summary>
    public int OptimisticFailureTolerance { get; init; }

    /// <summary>The state of each server, by server ID.</summary>
    public IReadOnlyDictionary<string, AutopilotServerReport>? Servers { get; init; }

    /// <summary>The ID of the leader.</summary>
    public string Leader { get; init; } = "";

    /// <summary>The IDs of the servers that vote.</summary>
    public IReadOnlyList<string>? Voters { get; init; }

    /// <summary>Converts the RPC reply to the format of the HTTP API.</summary>
    public static AutopilotReport FromState(AutopilotState state) =>
        new()
        {
            Healthy = state.Healthy,
            FailureTolerance = state.FailureTolerance,
            OptimisticFailureTolerance = state.FailureTolerance,
            Servers = new SortedList<string, AutopilotServerReport>(
                (state.Servers ?? new SortedList<string, AutopilotServerState>()).ToDictionary(
                    static it => it.Key,
                    static it => AutopilotServerReport.FromState(it.Value)
                ),
                StringComparer.Ordinal
            ),
            Leader = state.Leader,
            Voters = state.Voters,
        };
}

/// <summary>A server in an <see cref="AutopilotReport"/>.</summary>
[JsonRecord(GoType = "api.AutopilotServer")]
public sealed partial record AutopilotServerReport
{
    private const string ReadReplicaType = "read-replica";

    /// <inheritdoc cref="RaftServerEntry.ID"/>
    public string ID { get; init; } = "";

    /// <summary>The node name of the server.</summary>
    public string Name { get; init; } = "";

    /// <inheritdoc cref="RaftServerEntry.Address"/>
    public string Address { get; init; } = "";

    /// <summary>The server's status in the LAN gossip pool, for example <c>alive</c>.</summary>
    public string NodeStatus { get; init; } = "";

    /// <summary>The Consul version that the server reports.</summary>
    public string Version { get; init; } = "";

    /// <summary>The time since the server's last contact with the leader.</summary>
    [JsonField(Duration = DurationForm.Text)]
    public GoDuration LastContact { get; init; }

    /// <summary>The last Raft term that the server has reported.</summary>
    public ulong LastTerm { get; init; }

    /// <inheritdoc cref="RaftServerEntry.LastIndex"/>
    public ulong LastIndex { get; init; }

    /// <summary>Whether autopilot considers the server healthy.</summary>
    public bool Healthy { get; init; }

    /// <summary>The time at which <c>Healthy</c> last changed.</summary>
    public GoTime StableSince { get; init; } = GoTime.Zero;

    /// <summary>Whether the server is a read replica, which never votes.</summary>
    public bool ReadReplica { get; init; }

    /// <summary>
    /// The server's role in Raft, which is <c>leader</c>, <c>voter</c>, <c>non-voter</c> or <c>none</c>.
    /// </summary>
    public string Status { get; init; } = "";

    /// <summary>The metadata of the server's node.</summary>
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <summary>The intended role of the server, which is <c>voter</c> or <c>read-replica</c>.</summary>
    public string NodeType { get; init; } = "";

    internal static AutopilotServerReport FromState(AutopilotServerState state) =>
        new()
        {
            ID = state.Server.ID,
            Name = state.Server.Name,
            Address = state.Server.Address,
            NodeStatus = state.Server.NodeStatus,
            Version = state.Server.Version,
            LastContact = state.Stats.LastContact,
            LastTerm = state.Stats.LastTerm,
            LastIndex = state.Stats.LastIndex,
            Healthy = state.Health.Healthy,
            StableSince = state.Health.StableSince,
            ReadReplica = state.Server.NodeType == ReadReplicaType,
            Status = state.State,
            Meta = state.Server.Meta,
            NodeType = state.Server.NodeType,
        };
}
