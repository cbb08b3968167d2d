using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Consensus.Core;
using Praetor.Consensus.Snapshots;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Driver;

/// <summary>
/// Writes snapshots in the background: the apply loop waits only while the state is captured, and applies
/// entries while the snapshot is written.
/// </summary>
internal sealed partial class SnapshotLoop(
    RaftOptions options,
    ApplyLoop apply,
    SnapshotStore snapshots,
    CoreInbox inbox,
    LogIndex lastSnapshot,
    TimeProvider time,
    RaftMetrics metrics,
    ILogger logger
)
{
    // The policy counts entries, so its defaults could keep 13 GB of large entries on disk. Assuming this average size
    // limits the log to twice 512 MiB.
    private const long EntryBytesUsualMax = 32 * 1024;

    // Null checks whether a snapshot is due. Callers wait for room; a check that finds the inbox full is dropped.
    private readonly Channel<TaskCompletionSource<SnapshotMeta>?> _requests =
        Channel.CreateBounded<TaskCompletionSource<SnapshotMeta>?>(
            new BoundedChannelOptions(16) { SingleReader = true }
        );

    // The current request. Its caller must be notified when the loop exits.
    private TaskCompletionSource<SnapshotMeta>? _current;
    private LogIndex _last = lastSnapshot;
    private long _appliedBytesAtLast;
    private long _lastSnapshotBytes;
    private volatile bool _isDue;
    private volatile SnapshotPolicy _policy = new(
        options.SnapshotInterval,
        options.SnapshotThreshold,
        options.TrailingLogs
    );

    /// <summary>
    /// Whether the entries since the last snapshot are large enough to serve lagging followers, regardless of their
    /// number. They are then larger than that snapshot, so a follower that outpaces the writes can install a snapshot
    /// before the entries after it are removed.
    /// </summary>
    private bool IsLogLong =>
        apply.AppliedBytes - _appliedBytesAtLast
        > Math.Max(Math.Max(_policy.Threshold, _policy.TrailingLogs) * EntryBytesUsualMax, 2 * _lastSnapshotBytes);

    /// <summary>Replaces the policy and wakes the loop, which sets its timer. From any thread.</summary>
    public void Apply(SnapshotPolicy policy)
    {
        _policy = policy;
        _requests.Writer.TryWrite(null);
    }

    /// <summary>
    /// Requests a snapshot regardless of the policy, unless one is being written. Thread-safe, and does not wait.
    /// </summary>
    public void TakeSoon()
    {
        _isDue = true;
        _requests.Writer.TryWrite(null);
    }

    /// <summary>
    /// Takes a snapshot, and completes when it is durable. Returns the last snapshot if nothing was applied since.
    /// </summary>
    public async ValueTask<SnapshotMeta> TakeAsync(CancellationToken cancellationToken)
    {
        var request = new TaskCompletionSource<SnapshotMeta>(TaskCreationOptions.RunContinuationsAsynchronously);
        await _requests.Writer.WriteAsync(request, cancellationToken);
        return await CancellableWait.WaitAsync(request, cancellationToken);
    }

    public async Task RunAsync(CancellationToken stopping)
    {
        var interval = _policy.Interval;
        using var timer = time.CreateTimer(
            static state => ((ChannelWriter<TaskCompletionSource<SnapshotMeta>?>)state!).TryWrite(null), // The writer below.
            _requests.Writer,
            interval,
            interval
        );
        try
        {
            while (await _requests.Reader.WaitToReadAsync(stopping))
            {
                if (_requests.Reader.TryRead(out _current))
                {
                    await HandleAsync(_current, stopping);
                }

                if (interval != _policy.Interval)
                {
                    interval = _policy.Interval;
                    timer.Change(interval, interval);
                }
            }
        }
        finally
        {
            _requests.Writer.TryComplete();
            _current?.TrySetCanceled(CancellationToken.None);
            while (_requests.Reader.TryRead(out var request))
            {
                request?.TrySetCanceled(CancellationToken.None);
            }
        }
    }

    private async ValueTask HandleAsync(TaskCompletionSource<SnapshotMeta>? request, CancellationToken stopping)
    {
        // The applied index can decrease when a leader's snapshot replaces an uncommitted restore.
        _last = apply.Applied < _last ? default : _last;
        if (snapshots.IsNewestDamaged)
        {
            _isDue = true;
        }

        if (request is null && !_isDue && !IsLogLong && apply.Applied.Value - _last.Value < (ulong)_policy.Threshold)
        {
            return;
        }

        try
        {
            var meta =
                apply.Applied == _last && !_isDue && snapshots.List() is [var newest, ..]
                    ? newest
                    : await WriteAsync(stopping);
            request?.TrySetResult(meta);
        }
        catch (StorageException failure)
        {
            // The partial snapshot is deleted, and the previous snapshot and the log remain. The failure only costs
            // disk space until the next attempt.
            LogSnapshotFailed(logger, failure.Message);
            request?.TrySetException(failure);
        }
    }

    private async ValueTask<SnapshotMeta> WriteAsync(CancellationToken stopping)
    {
        var began = time.GetTimestamp();
        var trailing = IsLogLong
            ? Math.Min(_policy.TrailingLogs, int.CreateSaturating(apply.Applied.Value - _last.Value))
            : _policy.TrailingLogs;
        var appliedBytes = apply.AppliedBytes;
        var taken = new TaskCompletionSource<CapturedState>(TaskCreationOptions.RunContinuationsAsynchronously);
        await apply.AddAsync(new ApplyJob.CaptureState(taken), stopping);
        var captured = await taken.Task;
        using var source = captured.Source;
        using var writer = snapshots.Create(captured.Mark, time.GetUtcNow());
        await source.WriteAsync(writer.State, stopping);
        var meta = await writer.CompleteAsync();
        (_last, _isDue) = (meta.Index, false);
        (_appliedBytesAtLast, _lastSnapshotBytes) = (appliedBytes, meta.Size);
        inbox.AddInternal(new RaftInput.SnapshotTaken(captured.Mark, trailing));
        var took = time.GetElapsedTime(began);
        metrics.SnapshotTaken(took);
        LogSnapshotTaken(logger, meta.Id, meta.Size, took.TotalSeconds);
        return meta;
    }

    [LoggerMessage(LogLevel.Warning, "Failed to write a snapshot, so the Raft log keeps growing: {Reason}")]
    private static partial void LogSnapshotFailed(ILogger logger, string reason);

    [LoggerMessage(LogLevel.Information, "Wrote snapshot {Id} of {Size} bytes in {Seconds} s")]
    private static partial void LogSnapshotTaken(ILogger logger, string id, long size, double seconds);
}
