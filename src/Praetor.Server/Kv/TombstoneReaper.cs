using Microsoft.Extensions.Logging;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.State;

namespace Praetor.Server.Kv;

/// <summary>
/// The leader's task that removes the tombstones of deleted keys when <see cref="TombstoneExpiry"/> allows it.
/// </summary>
internal sealed partial class TombstoneReaper(
    StateStore store,
    Proposals proposals,
    ServerSettings settings,
    LeaderMetrics metrics,
    ILogger<TombstoneReaper> logger
)
{
    private readonly TombstoneExpiry _tombstones = new();
    private ulong _tombstonesHinted;

    public void AddTo(LeaderTasks tasks) =>
        tasks.AddRounds(term => RoundAsync(tasks.Now, term), () => _tombstones.NextDue, Reset);

    private async ValueTask RoundAsync(TimeSpan now, CancellationToken cancellationToken)
    {
        var newest = store.View().NewestTombstone;
        if (newest > _tombstonesHinted)
        {
            _tombstones.Hint(newest, now);
            _tombstonesHinted = newest;
        }

        if (_tombstones.TakeExpired(now) is not { } upTo)
        {
            return;
        }

        using var measured = metrics.TombstoneRemoval();
        var request = new TombstoneRequest
        {
            Datacenter = settings.Datacenter,
            Op = "reap",
            ReapIndex = upTo,
        };
        var result = await proposals.ProposeAsync(
            MessageType.Tombstone,
            request,
            CommandAuthor.None,
            cancellationToken
        );
        if (result.Error is { } error)
        {
            // The next round plans the removal of all tombstones again.
            _tombstonesHinted = 0;
            LogTombstonesNotReaped(logger, error.Text);
        }
    }

    private void Reset()
    {
        _tombstones.Clear();
        _tombstonesHinted = 0;
    }

    [LoggerMessage(LogLevel.Warning, "could not remove expired tombstones of deleted keys, will retry: error={Error}")]
    private static partial void LogTombstonesNotReaped(ILogger logger, string error);
}
