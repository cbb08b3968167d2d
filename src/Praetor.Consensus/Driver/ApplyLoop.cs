using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Consensus.Core;
using Praetor.Consensus.Identity;
using Praetor.Consensus.Log;
using Praetor.Consensus.Snapshots;
using Praetor.Foundation;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Driver;

/// <summary>
/// The only caller of the state machine: applies committed entries in order, and completes the proposals and reads that
/// wait for them.
/// </summary>
internal sealed partial class ApplyLoop
{
    // The core hands over two jobs per batch. When the state machine is this far behind, the core waits for it.
    private const int JobsMax = 512;

    // Limit one read from the log, at startup or when committed entries are no longer in memory.
    private const int ReadEntriesMax = 1024;
    private const int ReadBytesMax = 4 << 20;

    private readonly IStateMachine _machine;
    private readonly SegmentedLog _log;
    private readonly SnapshotStore _snapshots;
    private readonly RaftIdentity _identity;
    private readonly TimeProvider _time;
    private readonly RaftMetrics _metrics;
    private readonly ILogger _logger;
    private readonly List<ApplyJob.CompleteWhenApplied> _reads = [];
    private readonly Channel<ApplyJob> _jobs = Channel.CreateBounded<ApplyJob>(
        new BoundedChannelOptions(JobsMax) { SingleReader = true }
    );

    private readonly List<(IPendingEntry Request, LogIndex Index, ApplyResult? Response)> _responses = [];

    // The index, term and configuration as of the last applied entry.
    private SnapshotMark _at;
    private ulong _applied;
    private long _appliedBytes;
    private ulong _ledTerm;

    // The current job. Its callers must be notified if the state machine throws.
    private ApplyJob? _current;

    /// <param name="at">What the state machine holds: the snapshot that it was restored from.</param>
    public ApplyLoop(
        IStateMachine machine,
        SegmentedLog log,
        SnapshotStore snapshots,
        SnapshotMark at,
        RaftIdentity identity,
        TimeProvider time,
        RaftMetrics metrics,
        ILogger logger
    )
    {
        (_machine, _log, _snapshots, _at) = (machine, log, snapshots, at);
        (_time, _metrics, _logger) = (time, metrics, logger);
        _applied = at.Index.Value;
        _identity = identity;
        _identity.Observe(at.Configuration);
    }

    /// <summary>The last applied entry of any type. Thread-safe.</summary>
    public LogIndex Applied => new(Volatile.Read(ref _applied));

    /// <summary>The total size of the entries that this process has applied. Thread-safe.</summary>
    public long AppliedBytes => Volatile.Read(ref _appliedBytes);

    /// <summary>
    /// The term in which this server leads, once it has applied all earlier entries. Otherwise zero. Thread-safe.
    /// </summary>
    public Term LedTerm => new(Volatile.Read(ref _ledTerm));

    /// <summary>Reads the applied index first, so that the floor is at least as new. From any thread.</summary>
    public ReplayLimit ReplayLimit => new(Applied, _machine.ReplayFloor);

    public ValueTask AddAsync(ApplyJob job, CancellationToken stopping) => _jobs.Writer.WriteAsync(job, stopping);

    public async Task RunAsync(CancellationToken stopping)
    {
        try
        {
            while (await _jobs.Reader.WaitToReadAsync(stopping))
            {
                // The batch is limited, so that a busy inbox cannot delay shutdown.
                for (var taken = 0; taken < JobsMax && _jobs.Reader.TryRead(out var job); taken++)
                {
                    _current = job;
                    Perform(job);
                }
            }
        }
        finally
        {
            FailAllAsStopped();
        }
    }

    private void Perform(ApplyJob job)
    {
        switch (job)
        {
            case ApplyJob.Committed committed:
                Apply(committed);
                break;
            case ApplyJob.Restore restore:
                var began = _time.GetTimestamp();
                Restore(restore.Mark);
                _metrics.Restored(_time.GetElapsedTime(began));
                PruneSnapshots();
                if (restore.IsRemote)
                {
                    LogSnapshotInstalled(_logger);
                }
                else
                {
                    LogSnapshotRestored(_logger, restore.Mark.Index);
                }

                break;
            case ApplyJob.CompleteWhenApplied waiting:
                _reads.Add(waiting);
                CompleteReads();
                break;
            case ApplyJob.PublishLeadership publish:
                Volatile.Write(ref _ledTerm, publish.Leadership.IsLeader ? publish.Leadership.Term.Value : 0);
                publish.Listener.TryWrite(publish.Leadership);
                break;
            case ApplyJob.Release release:
                release.Memory.Release(release.Claims);
                break;
            case ApplyJob.CaptureState take:
                take.Completion.TrySetResult(new CapturedState(_at, _machine.Snapshot()));
                break;
            default:
                throw new InvariantException($"Unhandled job {job}.");
        }
    }

    private void Apply(ApplyJob.Committed committed)
    {
        var began = _time.GetTimestamp();
        var before = _at.Index;
        var awaited = 0;
        var firstInMemory = committed.Entries is [var first, ..] ? first.Index : committed.UpTo.Next;
        while (_at.Index.Next < firstInMemory)
        {
            foreach (var entry in ReadBack(_at.Index.Next, firstInMemory.Previous))
            {
                ApplyEntry(entry, committed.Awaited, ref awaited);
            }

            // The state machine keeps every value that a batch has replaced, and the log can be larger than the memory.
            _machine.BatchApplied(_at.Index);
        }

        foreach (var entry in committed.Entries)
        {
            ApplyEntry(entry, committed.Awaited, ref awaited);
        }

        Invariant.Check(_at.Index == committed.UpTo, "A batch is applied to its end.");
        Invariant.Check(
            awaited == committed.Awaited.Length,
            "The caller that proposed an entry gets its result after the batch that holds it."
        );
        _machine.BatchApplied(_at.Index);
        Volatile.Write(ref _applied, _at.Index.Value);
        _metrics.Applied(_time.GetElapsedTime(began), (long)(_at.Index.Value - before.Value));
        foreach (var (request, index, response) in _responses)
        {
            request.Apply(index, response);
        }

        _responses.Clear();
        CompleteReads();
    }

    private void ApplyEntry(LogEntry entry, (LogIndex Index, IPendingEntry Request)[] awaited, ref int at)
    {
        Invariant.Check(entry.Index == _at.Index.Next, "Entries are applied in order, each once.");
        ApplyResult? response = null;
        var (configuration, configurationIndex) = (_at.Configuration, _at.ConfigurationIndex);
        switch (entry.Type)
        {
            case LogEntryType.Command:
                response = _machine.Apply(entry);
                break;
            case LogEntryType.Configuration:
                (configuration, configurationIndex) = (ConfigurationCodec.Decode(entry.Data.Span), entry.Index);
                _identity.Observe(configuration);
                break;
        }

        _identity.Observe(entry);
        _appliedBytes += entry.Data.Length;
        _at = new SnapshotMark(entry.Index, entry.Term, configuration, configurationIndex);
        if (at < awaited.Length && awaited[at].Index == entry.Index)
        {
            _responses.Add((awaited[at++].Request, entry.Index, response));
        }
    }

    private List<LogEntry> ReadBack(LogIndex from, LogIndex last)
    {
        var lastMax = LogIndex.Min(last, from.Plus(ReadEntriesMax - 1));
        var entries = _log.Read(from, lastMax, ReadBytesMax);
        Invariant.Check(entries is not null, "What is committed and not in memory is on disk.");
        return entries;
    }

    private void Restore(SnapshotMark mark)
    {
        var meta = _snapshots.List().FirstOrDefault(meta => meta.Index == mark.Index && meta.Term == mark.Term);
        Invariant.Check(meta is not null, "A snapshot is on disk before it is restored.");
        using var state = _snapshots.Open(meta);
        _machine.Restore(state, mark.Index);
        _machine.BatchApplied(mark.Index);
        _at = mark;
        _identity.Observe(mark.Configuration);
        Volatile.Write(ref _applied, mark.Index.Value);
        CompleteReads();
    }

    private void PruneSnapshots()
    {
        try
        {
            _snapshots.Prune();
        }
        catch (StorageException)
        {
            // Only disk space is lost. The next snapshot prunes again, and reports a failure.
        }
    }

    private void CompleteReads()
    {
        foreach (var (index, term, read) in _reads)
        {
            if (index <= _at.Index && term <= _at.Term)
            {
                read.Completion.TrySetResult(new ReadOutcome(ReadStatus.Confirmed, index));
            }
        }

        // Also removes the reads that their callers have cancelled: a follower that is cut off may never reach their
        // index.
        _reads.RemoveAll(static waiting => waiting.Read.Completion.Task.IsCompleted);
    }

    private void FailAllAsStopped()
    {
        _jobs.Writer.TryComplete();
        _current?.Abandon();
        while (_jobs.Reader.TryRead(out var job))
        {
            job.Abandon();
        }

        foreach (var (request, _, _) in _responses)
        {
            request.Stop();
        }

        foreach (var waiting in _reads)
        {
            waiting.Abandon();
        }
    }

    // HashiCorp Raft's text, which people and their log filters search for.
    [LoggerMessage(LogLevel.Information, "Installed remote snapshot")]
    private static partial void LogSnapshotInstalled(ILogger logger);

    [LoggerMessage(
        LogLevel.Information,
        "restored user snapshot, which replaces the state of all servers: index={Index}"
    )]
    private static partial void LogSnapshotRestored(ILogger logger, LogIndex index);
}
