using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Operations;

/// <summary>
/// The configuration of autopilot, by which the leader checks the health of servers, promotes them and removes them.
/// </summary>
[WireRecord]
[JsonRecord(GoType = "api.AutopilotConfiguration")]
public sealed partial record AutopilotConfig : IRaftIndexed
{
    /// <summary>Whether the leader removes dead servers from the Raft peers. The default is <c>true</c>.</summary>
    public bool CleanupDeadServers { get; init; }

    /// <summary>
    /// A server is unhealthy if it has had no contact with the leader for longer than this time. The default is
    /// <c>200ms</c>.
    /// </summary>
    [JsonField(Duration = DurationForm.Text)]
    public GoDuration LastContactThreshold { get; init; }

    /// <summary>
    /// A server is unhealthy if it is more than this number of log entries behind the leader. The default is
    /// <c>250</c>.
    /// </summary>
    public ulong MaxTrailingLogs { get; init; }

    /// <summary>The minimum number of voting servers that remain when the leader removes dead servers.</summary>
    public ulong MinQuorum { get; init; }

    /// <summary>How long a new server must be healthy before it becomes a voter. The default is <c>10s</c>.</summary>
    [JsonField(Duration = DurationForm.Text)]
    public GoDuration ServerStabilizationTime { get; init; }

    /// <summary>This Consul Enterprise setting has no effect in Praetor.</summary>
    public string RedundancyZoneTag { get; init; } = "";

    /// <summary>This Consul Enterprise setting has no effect in Praetor.</summary>
    public bool DisableUpgradeMigration { get; init; }

    /// <summary>This Consul Enterprise setting has no effect in Praetor.</summary>
    public string UpgradeVersionTag { get; init; } = "";

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
