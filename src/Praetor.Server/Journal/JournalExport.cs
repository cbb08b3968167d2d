using Praetor.Model.Journal;

namespace Praetor.Server.Journal;

/// <summary>
/// Passes each new event of this server's journal to the audit log, in the order of the Raft log. The journal is the
/// queue between the apply loop and this loop, so a slow sink never delays a write.
/// </summary>
internal sealed class JournalExport(JournalSink sink)
{
    private static readonly TimeSpan FullSinkPause = TimeSpan.FromMilliseconds(50);

    // For each queue, the number of its events that were written or reported as dropped.
    private readonly long[] _passed = new long[EventGroups.Count];
    private ulong _reportedGap;

    public async Task RunAsync(JournalRecorder journal, TimeProvider time, CancellationToken stopping)
    {
        while (true)
        {
            if (TryExport(journal.View))
            {
                await journal.Changes.ReadAsync(stopping);
            }
            else
            {
                await Task.Delay(FullSinkPause, time, stopping);
            }
        }
    }

    /// <summary>Returns false if the sink has become full before it got all events of the view.</summary>
    public bool TryExport(JournalView journal)
    {
        if (journal.SkippedIndex != _reportedGap)
        {
            if (!sink.HasRoom())
            {
                return false;
            }

            _reportedGap = journal.SkippedIndex;
            sink.ReportGap(_reportedGap);
        }

        while (FindOldest(journal) is var (queue, oldest))
        {
            if (!sink.HasRoom())
            {
                return false;
            }

            _passed[queue]++;
            sink.Write(EventQueue.WithoutValues(oldest));
        }

        return true;
    }

    private (int Queue, JournalEvent Event)? FindOldest(JournalView journal)
    {
        (int Queue, JournalEvent Event)? oldest = null;
        for (var queue = 0; queue < _passed.Length; queue++)
        {
            if (
                FindNext(journal.Queues[queue], ref _passed[queue]) is { } next
                && (oldest is not (_, var other) || (next.Index, next.Part).CompareTo((other.Index, other.Part)) < 0)
            )
            {
                oldest = (queue, next);
            }
        }

        return oldest;
    }

    /// <summary>Skips and reports the events that the journal has dropped before their export.</summary>
    private JournalEvent? FindNext(EventQueueView queue, ref long passed)
    {
        var before = passed;
        var first = queue.Recorded - queue.Events.Count;
        JournalEvent? next = null;
        passed = Math.Max(passed, Math.Max(first, queue.Replaced));
        while (passed < queue.Recorded && (next = queue.Events[(int)(passed - first)]) is null)
        {
            passed++;
        }

        if (passed > before)
        {
            sink.ReportDropped(passed - before);
        }

        return next;
    }
}

/// <summary>Receives a server's journal events. No function may block.</summary>
/// <param name="HasRoom">Whether the sink can take another event.</param>
/// <param name="Write">Takes an event without values.</param>
/// <param name="ReportDropped">Takes the number of events that the journal has dropped before their export.</param>
/// <param name="ReportGap">Takes the index of a snapshot that has replaced log entries, whose events are missing.</param>
public sealed record JournalSink(
    Func<bool> HasRoom,
    Action<JournalEvent> Write,
    Action<long> ReportDropped,
    Action<ulong> ReportGap
);
