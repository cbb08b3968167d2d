using System.Text;
using Microsoft.Extensions.Logging;
using Praetor.Gossip.Pool;
using Praetor.Model.Events;
using Praetor.Server.Leadership;

namespace Praetor.Server.Gossip;

/// <summary>
/// The leader task that broadcasts the new-leader event. Agents then immediately retry the writes that failed without a
/// leader.
/// </summary>
internal sealed partial class LeaderAnnouncement(
    GossipPool lan,
    ServerSettings settings,
    ILogger<LeaderAnnouncement> logger
)
{
    public void AddTo(LeaderTasks tasks) =>
        tasks.Add("leader-announcement", ended => AnnounceAsync(PoolEventNames.NewLeader, ended));

    /// <summary>Triggers an anti-entropy sync on the agents after a restore.</summary>
    public Task AnnounceRestoreAsync() => AnnounceAsync(PoolEventNames.Restored, CancellationToken.None);

    private async Task AnnounceAsync(string eventName, CancellationToken cancellationToken)
    {
        var name = Encoding.UTF8.GetBytes(settings.NodeName);
        if (await lan.FireEventAsync(eventName, name, coalesces: false, cancellationToken) is { } rejection)
        {
            LogNotAnnounced(logger, eventName, rejection);
        }
    }

    [LoggerMessage(LogLevel.Warning, "failed to broadcast an event of the leader: event={Name} error={Error}")]
    private static partial void LogNotAnnounced(ILogger logger, string name, string error);
}
