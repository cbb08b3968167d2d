using Microsoft.Extensions.Logging;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation;
using Praetor.Foundation.Loops;

namespace Praetor.Server.Leadership;

/// <summary>
/// Follows Raft's changes of leadership, and runs the <see cref="LeaderTasks"/> during each term in which this server
/// leads.
/// </summary>
internal sealed partial class LeaderLoop(
    RaftNode raft,
    LeaderTasks tasks,
    LeaderMetrics metrics,
    TimeProvider time,
    ILogger<LeaderLoop> logger
)
{
    // The retry delay after a failed Raft barrier, as in Consul.
    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(5);

    /// <summary>Starts the loop. The loop and the leader tasks all run in the given <c>Background</c>.</summary>
    public void Run(Background background, CancellationToken stopping) =>
        background.Run("leadership", ended => RunAsync(background, ended), stopping);

    private async Task RunAsync(Background background, CancellationToken stopping)
    {
        tasks.StartClock();
        while (true)
        {
            await WaitForChangeAsync(stopping);
            if (raft.LeadershipChanges.TryRead(out var leadership) && leadership.IsLeader)
            {
                await LeadAsync(leadership.Term, background, stopping);
            }
        }
    }

    /// <summary>
    /// Runs the leader tasks until the term ends. If this server also leads the next term, it establishes its
    /// leadership again.
    /// </summary>
    private async ValueTask LeadAsync(Term term, Background background, CancellationToken stopping)
    {
        LogLeadershipAcquired(logger, term.Value);
        while (!await TryApplyEarlierEntriesAsync(stopping))
        {
            LogLeadershipNotEstablished(logger);
            if (await ChangesWithinAsync(RetryAfter, stopping))
            {
                return;
            }
        }

        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        try
        {
            // The term may already be over. Raft reports a leadership change only after the earlier committed entries
            // are applied, so its view can be newer than the report.
            if (IsCurrent())
            {
                tasks.Start(background, IsCurrent, ended.Token);
            }

            await WaitForChangeAsync(stopping);
            LogLeadershipLost(logger);
        }
        finally
        {
            ended.Cancel();
        }

        bool IsCurrent() => raft.View is { IsLeader: true } view && view.Term == term;
    }

    /// <summary>
    /// Waits until all entries of earlier leaders are applied. Returns false on failure, which usually means that the
    /// leadership was lost.
    /// </summary>
    private async ValueTask<bool> TryApplyEarlierEntriesAsync(CancellationToken stopping)
    {
        using var measured = metrics.Barrier();
        var barrier = await raft.BarrierAsync(stopping);
        if (barrier.IsApplied)
        {
            tasks.EstablishedAt = barrier.Index.Value;
        }

        return barrier.IsApplied;
    }

    private async ValueTask<bool> ChangesWithinAsync(TimeSpan wait, CancellationToken stopping)
    {
        using var late = new CancellationTokenSource(wait, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(late.Token, stopping);
        try
        {
            await WaitForChangeAsync(ended.Token);
            return true;
        }
        catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>Waits for a leadership change without removing it from the channel.</summary>
    private async ValueTask WaitForChangeAsync(CancellationToken cancellationToken) =>
        Invariant.Check(
            await raft.LeadershipChanges.WaitToReadAsync(cancellationToken),
            "Raft outlives the leader's loop."
        );

    [LoggerMessage(LogLevel.Information, "cluster leadership acquired, in term {Term}")]
    private static partial void LogLeadershipAcquired(ILogger logger, ulong term);

    [LoggerMessage(LogLevel.Information, "cluster leadership lost")]
    private static partial void LogLeadershipLost(ILogger logger);

    [LoggerMessage(LogLevel.Warning, "failed to establish leadership, will try again")]
    private static partial void LogLeadershipNotEstablished(ILogger logger);
}
