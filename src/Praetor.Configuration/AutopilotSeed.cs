using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>
/// The configuration of autopilot that the first leader of a datacenter writes; operators change it later by the API.
/// </summary>
public sealed record AutopilotSeed
{
    public static AutopilotSeed Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>Whether the leader removes servers that failed.</summary>
    public required bool CleanupDeadServers { get; init; }

    /// <summary>A server is unhealthy if it has had no contact with the leader for longer than this.</summary>
    public required GoDuration LastContactThreshold { get; init; }

    /// <summary>A server that is further behind the leader than this many log entries is unhealthy.</summary>
    public required int MaxTrailingLogs { get; init; }

    /// <summary>The minimum number of voters that must remain when the leader removes dead servers.</summary>
    public required ulong MinQuorum { get; init; }

    /// <summary>How long a new server must be healthy before it votes.</summary>
    public required GoDuration ServerStabilizationTime { get; init; }

    internal static AutopilotSeed Read(ConfigReader read) =>
        new()
        {
            CleanupDeadServers = read.Get(AutopilotKeys.CleanupDeadServers),
            LastContactThreshold = read.Get(AutopilotKeys.LastContactThreshold),
            MaxTrailingLogs = read.Get(AutopilotKeys.MaxTrailingLogs),
            MinQuorum = read.Get(AutopilotKeys.MinQuorum),
            ServerStabilizationTime = read.Get(AutopilotKeys.ServerStabilizationTime),
        };
}
