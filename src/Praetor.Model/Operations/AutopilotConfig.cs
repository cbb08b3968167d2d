using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Operations;

/// <summary>The configuration of autopilot, by which the leader checks the health of servers, promotes them and removes them.</summary>
[WireRecord]
[JsonRecord(GoType = "api.AutopilotConfiguration")]
public sealed partial record AutopilotConfig : IRaftIndexed
{
    /// <summary>Whether the leader removes dead servers.</summary>
    public bool CleanupDeadServers { get; init; }

    /// <summary>A server whose last contact with the leader is longer ago is unhealthy.</summary>
    [JsonField(Duration = DurationForm.Text)]
    public GoDuration LastContactThreshold { get; init; }

    /// <summary>A server that is further behind the leader than this many log entries is unhealthy.</summary>
    public ulong MaxTrailingLogs { get; init; }

    /// <summary>How many voting servers the leader leaves when it removes dead ones.</summary>
    public ulong MinQuorum { get; init; }

    /// <summary>How long a server must be healthy before it votes.</summary>
    [JsonField(Duration = DurationForm.Text)]
    public GoDuration ServerStabilizationTime { get; init; }

    /// <summary>Without effect in the community edition.</summary>
    public string RedundancyZoneTag { get; init; } = "";

    /// <summary>Without effect in the community edition.</summary>
    public bool DisableUpgradeMigration { get; init; }

    /// <summary>Without effect in the community edition.</summary>
    public string UpgradeVersionTag { get; init; } = "";

    /// <summary>The Raft index that made it.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index that changed it last.</summary>
    public ulong ModifyIndex { get; init; }
}
