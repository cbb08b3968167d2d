using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Server.Leadership;

/// <summary>Replicates one table from the primary datacenter to a secondary, as a leader task.</summary>
/// <param name="round">
/// Waits for a change in the primary datacenter, compares the whole table and writes what differs. A round must not
/// use a stale read. A lagging follower's table would delete newer records, such as a deny intention, and its lower
/// index cannot be told from a restore.
/// </param>
/// <param name="logFailure">
/// Logs the error of a round. Called at most once a minute, and once more if the error changes.
/// </param>
/// <param name="metrics">The gauges of the table.</param>
/// <param name="jitter">
/// Randomizes the retry delays, because all secondary datacenters lose the primary at the same moment.
/// </param>
/// <param name="time">The clock.</param>
internal sealed class ReplicationLoop(
    FollowedQuery round,
    Action<string> logFailure,
    ReplicationMetrics metrics,
    Jitter jitter,
    TimeProvider time
)
{
    /// <summary>
    /// How long a round waits for a change. A restore in either datacenter need not move the index, and is noticed
    /// after this time.
    /// </summary>
    public static readonly GoDuration WaitMax = GoDuration.FromSeconds(60);

    // As in Consul, a few changes are replicated at once, and continuous changes are limited to one round a second.
    private static readonly QueryRate Rate = new(PerSecond: 1, BurstMax: 5);
    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(8));
    private static readonly TimeSpan EnabledPoll = TimeSpan.FromSeconds(1);

    private readonly RateLimitedLog _failed = new(time, TimeSpan.FromMinutes(1));
    private readonly RateLimitedLog _changed = new(time, TimeSpan.FromMinutes(1));
    private volatile ReplicationStatus _status = new(Index: 0, GoTime.Zero, GoTime.Zero, Error: "");

    /// <summary>
    /// Pauses the loop without an error while it returns false, for example until an operator has set a token.
    /// </summary>
    public Func<bool> IsEnabled { get; init; } = static () => true;

    /// <summary>The outcome of the latest rounds. May be read from any thread.</summary>
    public ReplicationStatus Status => _status;

    private GoTime Now => GoTime.From(time.GetUtcNow()) with { Nanoseconds = 0 };

    public async Task RunAsync(CancellationToken term)
    {
        var follower = new QueryFollower(Retries, jitter, time) { Rate = static () => Rate };
        try
        {
            await follower.RunAsync(RoundAsync, term);
        }
        finally
        {
            metrics.Stopped();
        }
    }

    private async ValueTask<RpcResult<ulong>> RoundAsync(ulong index, CancellationToken term)
    {
        while (!IsEnabled())
        {
            index = 0;
            metrics.Stopped();
            await Task.Delay(EnabledPoll, time, term);
        }

        var result = await round(index, term);
        if (result.TryGet(out var reached, out var error))
        {
            _status = _status with { Index = reached, LastSuccess = Now };
            metrics.Reached(reached);
        }
        else if (IsEnabled())
        {
            // Also log when the error changes. The first round often fails only because the WAN pool is not joined yet,
            // and that error must not suppress a later error about a wrong token.
            var isOther = error.Text != _status.Error;
            _status = _status with { LastError = Now, Error = error.Text };
            metrics.Failed(error.Text, time.GetTimestamp());
            if (_failed.IsDue(out _) || (isOther && _changed.IsDue(out _)))
            {
                logFailure(error.Text);
            }
        }

        return result;
    }
}

/// <summary>How far one table is replicated.</summary>
/// <param name="Index">The primary datacenter's index in the last round that succeeded.</param>
/// <param name="LastSuccess">When that round ended, in whole seconds; zero if there was none.</param>
/// <param name="LastError">When the last round failed, likewise.</param>
/// <param name="Error">Why it failed; empty if none has.</param>
internal sealed record ReplicationStatus(ulong Index, GoTime LastSuccess, GoTime LastError, string Error);
