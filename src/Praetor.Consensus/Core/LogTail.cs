using Praetor.Consensus.Log;
using Praetor.Foundation;

namespace Praetor.Consensus.Core;

/// <summary>
/// The core's view of the log: its bounds, the term of every entry, and the newest entries themselves. Entries that are
/// durable and handed to the state machine leave memory; the driver reads them back for followers that lag.
/// </summary>
internal sealed class LogTail
{
    // The first index of each term, in ascending order. Elections are rare, so the list is short.
    private readonly List<(LogIndex First, Term Term)> _terms;
    private readonly Deque<LogEntry> _kept = new();
    private long _keptBytes;

    /// <param name="previous">The index before the first entry that the log has.</param>
    /// <param name="previousTerm">Its term; zero at the log's beginning.</param>
    /// <param name="terms">The first index of each term among the entries.</param>
    /// <param name="last">The last entry; <paramref name="previous"/> if there is none.</param>
    public LogTail(LogIndex previous, Term previousTerm, IEnumerable<(LogIndex First, Term Term)> terms, LogIndex last)
    {
        Previous = previous;
        PreviousTerm = previousTerm;
        _terms = [.. terms];
        Last = last;
        Durable = last;
    }

    /// <summary>The index before the first entry: the end of a snapshot, or zero.</summary>
    public LogIndex Previous { get; private set; }

    public Term PreviousTerm { get; private set; }

    public LogIndex Last { get; private set; }

    /// <summary>The last entry known to be on this server's disk.</summary>
    public LogIndex Durable { get; set; }

    public Term LastTerm => _terms.Count > 0 ? _terms[^1].Term : PreviousTerm;

    /// <summary>The first entry held in memory; the one after the last if none is.</summary>
    public LogIndex FirstKept => _kept.Count > 0 ? _kept[0].Index : Last.Next;

    /// <summary>The term of an entry, or of <see cref="Previous"/>. Null if the index is outside the log.</summary>
    public Term? TermAt(LogIndex index)
    {
        if (index == Previous)
        {
            return PreviousTerm;
        }

        if (index < Previous || index > Last)
        {
            return null;
        }

        var at = _terms.Count - 1;
        while (_terms[at].First > index)
        {
            at--;
        }

        return _terms[at].Term;
    }

    /// <summary>
    /// Returns the last entry whose index and term do not exceed the given ones, or <see cref="Previous"/> if there is
    /// none. Another log with that term at that index cannot match this log beyond the result.
    /// </summary>
    public LogIndex LastUpTo(Term term, LogIndex index)
    {
        var last = LogIndex.Min(index, Last);
        for (var at = _terms.Count - 1; at >= 0; at--)
        {
            var (first, firstTerm) = _terms[at];
            if (first <= last && firstTerm <= term)
            {
                return last;
            }

            last = LogIndex.Min(last, first.Previous);
        }

        return Previous;
    }

    public void Append(LogEntry entry)
    {
        Invariant.Check(entry.Index == Last.Next, "An entry is appended right after the last.");
        Invariant.Check(entry.Term >= LastTerm, "Terms never fall along a log.");
        if (_terms.Count == 0 || _terms[^1].Term != entry.Term)
        {
            _terms.Add((entry.Index, entry.Term));
        }

        _kept.Add(entry);
        _keptBytes += entry.Data.Length;
        Last = entry.Index;
    }

    /// <summary>Removes an entry and all later entries.</summary>
    public void TruncateFrom(LogIndex index)
    {
        Invariant.Check(index > Previous, "What a snapshot covers is never truncated.");
        while (_kept.Count > 0 && _kept[^1].Index >= index)
        {
            _keptBytes -= _kept[^1].Data.Length;
            _kept.RemoveLast();
        }

        while (_terms.Count > 0 && _terms[^1].First >= index)
        {
            _terms.RemoveAt(_terms.Count - 1);
        }

        Last = index.Previous;
        Durable = LogIndex.Min(Durable, Last);
    }

    /// <summary>Forgets the entries up to an index, which a snapshot covers.</summary>
    public void CompactTo(LogIndex index)
    {
        if (index <= Previous)
        {
            return;
        }

        var term = TermAt(index);
        Invariant.Check(term is not null, "A log is compacted up to an entry that it has.");
        PreviousTerm = term.Value;
        Previous = index;
        while (_kept.Count > 0 && _kept[0].Index <= index)
        {
            RemoveFirstKept();
        }

        while (_terms.Count > 1 && _terms[1].First <= index.Next)
        {
            _terms.RemoveAt(0);
        }

        if (index == Last)
        {
            _terms.Clear();
        }
        else if (_terms[0].First <= index)
        {
            _terms[0] = (index.Next, _terms[0].Term);
        }
    }

    /// <summary>Empties the log, so that it continues after a snapshot.</summary>
    public void Reset(LogIndex index, Term term)
    {
        _terms.Clear();
        _kept.Clear();
        _keptBytes = 0;
        (Previous, PreviousTerm, Last, Durable) = (index, term, index, index);
    }

    /// <summary>
    /// Returns a batch of cached entries. The first entry is included even if it exceeds the byte limit.
    /// </summary>
    public List<LogEntry> Take(LogIndex from, int entriesMax, long bytesMax)
    {
        var taken = new List<LogEntry>();
        var bytes = 0L;
        for (var at = (int)(from.Value - FirstKept.Value); at < _kept.Count && taken.Count < entriesMax; at++)
        {
            bytes += _kept[at].Data.Length;
            if (taken.Count > 0 && bytes > bytesMax)
            {
                break;
            }

            taken.Add(_kept[at]);
        }

        return taken;
    }

    /// <summary>Appends the cached entries of a range to a list.</summary>
    public void CopyKept(LogIndex from, LogIndex to, List<LogEntry> destination)
    {
        for (var index = LogIndex.Max(from, FirstKept); index <= to; index = index.Next)
        {
            destination.Add(_kept[(int)(index.Value - FirstKept.Value)]);
        }
    }

    /// <summary>Removes old entries from memory that are durable and were handed to the state machine.</summary>
    /// <param name="handedOver">The last entry that was passed to the state machine.</param>
    /// <param name="options">Contains the cache limits.</param>
    public void Evict(LogIndex handedOver, CoreOptions options)
    {
        var upTo = LogIndex.Min(Durable, handedOver);
        while (
            (_kept.Count > options.KeptEntriesMax || _keptBytes > options.KeptBytesMax)
            && _kept.Count > 0
            && _kept[0].Index <= upTo
        )
        {
            RemoveFirstKept();
        }
    }

    private void RemoveFirstKept()
    {
        _keptBytes -= _kept[0].Data.Length;
        _kept.RemoveFirst();
    }
}
