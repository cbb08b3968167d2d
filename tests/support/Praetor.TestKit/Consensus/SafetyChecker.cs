using Praetor.Consensus;
using Praetor.Consensus.Core;
using Praetor.Consensus.Log;

namespace Praetor.TestKit.Consensus;

/// <summary>
/// Watches all servers of a cluster at every step for what must never be: the safety properties of Raft (figure 3 of
/// the paper), and that what a client was told stays true.
/// </summary>
internal sealed class SafetyChecker
{
    /// <summary>
    /// How long an old leader may take itself for one: half a second without responses of a majority, a response that
    /// was under way, and some ticks.
    /// </summary>
    private static readonly TimeSpan OldLeaderMax = TimeSpan.FromSeconds(1);

    private readonly Dictionary<Term, ServerId> _leaders = [];
    private (Term Term, TimeSpan Since) _newestLeader;

    // Log matching, by induction: index and term name an entry, its content and the term of the one before.
    private readonly Dictionary<(LogIndex, Term), (ulong Content, Term Previous)> _entries = [];
    private readonly SortedDictionary<ulong, (Term Term, ulong Chain)> _applied = [];
    private readonly SortedDictionary<ulong, Term> _committed = [];

    // The snapshots that leaders made of an operator's archives. Each is as uncommitted as an entry until one behind it
    // is committed.
    private readonly HashSet<(LogIndex, Term)> _restores = [];

    /// <summary>The highest index that a client was told to be done.</summary>
    public LogIndex LastAcknowledged { get; private set; }

    public int Acknowledged { get; private set; }

    public int Elections => _leaders.Count;

    /// <summary>
    /// How often a server had to give up a restored state, because the cluster had continued without it.
    /// </summary>
    public int RestoresUndone { get; private set; }

    public ulong LastCommitted => _committed.Count == 0 ? 0 : _committed.Keys.Last();

    /// <summary>Election safety, and leader completeness.</summary>
    public void IsLeader(ServerId id, RaftCore core)
    {
        if (_leaders.TryGetValue(core.Term, out var known))
        {
            Check(known == id, $"two leaders in term {core.Term}: {known} and {id}");
            Check(
                core.Term >= _newestLeader.Term || core.Now - _newestLeader.Since < OldLeaderMax,
                $"{id} still leads in term {core.Term}, long after another was elected in term {_newestLeader.Term}"
            );
            return;
        }

        _leaders.Add(core.Term, id);
        if (core.Term > _newestLeader.Term)
        {
            _newestLeader = (core.Term, core.Now);
        }

        foreach (var (index, term) in _committed)
        {
            var at = new LogIndex(index);
            if (term < core.Term)
            {
                Check(
                    at > core.Log.Previous ? core.Log.TermAt(at) == term : term <= core.Log.PreviousTerm,
                    $"{id} leads in term {core.Term} without the committed entry {index}"
                );
            }
        }
    }

    /// <summary>Log matching.</summary>
    public void Appended(ServerId id, LogEntry entry, Term previous)
    {
        var content = System.IO.Hashing.XxHash3.HashToUInt64(entry.Data.Span) ^ (ulong)entry.Type;
        if (_entries.TryAdd((entry.Index, entry.Term), (content, previous)))
        {
            return;
        }

        Check(
            _entries[(entry.Index, entry.Term)] == (content, previous),
            $"{id} appended another entry {entry.Index} of term {entry.Term} than others, or behind another"
        );
    }

    /// <summary>What is committed is on the disks of a majority, and never changes.</summary>
    public void Committed(ServerId id, LogIndex index, Term term, Func<bool> isOnMajorityOfDisks)
    {
        if (_committed.TryGetValue(index.Value, out var known))
        {
            Check(known == term, $"{id} committed entry {index} of term {term}, which was committed of term {known}");
            return;
        }

        Check(
            isOnMajorityOfDisks(),
            $"{id} committed entry {index} of term {term}, which a majority does not have on disk"
        );
        _committed.Add(index.Value, term);
    }

    /// <summary>No server truncates a committed entry.</summary>
    public void Truncated(ServerId id, LogIndex from, Func<LogIndex, Term?> termAt)
    {
        foreach (var (index, term) in _committed.Where(entry => entry.Key >= from.Value))
        {
            Check(termAt(new LogIndex(index)) != term, $"{id} truncated the committed entry {index}");
        }
    }

    /// <summary>A restart takes no committed entry from a server's disk.</summary>
    public void Restarted(SimServer server, IEnumerable<KeyValuePair<ulong, Term>> onDiskBefore)
    {
        foreach (var (index, term) in onDiskBefore)
        {
            Check(
                _committed.GetValueOrDefault(index) != term || server.HasOnDisk(new LogIndex(index), term),
                $"{server.Id} had the committed entry {index} on disk, and has started without it"
            );
        }
    }

    /// <summary>A leader makes an operator's archive a snapshot.</summary>
    public void RestoreBegun(SnapshotMark mark) => _restores.Add((mark.Index, mark.Term));

    /// <summary>Whether the state is that of an operator's archive, and no entry was applied to it.</summary>
    public bool IsJustRestored(ChainMachine machine) => _restores.Contains((machine.Index, machine.Term));

    /// <summary>Only a restore that the cluster never committed is replaced by a state with a lower index.</summary>
    public void Replaces(ServerId id, ChainMachine machine, SnapshotMark mark)
    {
        if (mark.Index <= machine.Index)
        {
            Check(IsJustRestored(machine), $"{id} goes back from entry {machine.Index} to entry {mark.Index}");
            RestoresUndone++;
        }
    }

    /// <summary>State machine safety. A restored state is compared when the next entry is applied to it.</summary>
    public void Applied(ServerId id, ChainMachine machine)
    {
        if (IsJustRestored(machine))
        {
            return;
        }

        var now = (machine.Term, machine.Chain);
        if (!_applied.TryAdd(machine.Index.Value, now))
        {
            Check(
                _applied[machine.Index.Value] == now,
                $"the state of {id} at {machine.Index} is not that of the others"
            );
        }
    }

    /// <summary>A client was told that its write is done.</summary>
    public void Acknowledge(LogIndex index)
    {
        Acknowledged++;
        LastAcknowledged = LogIndex.Max(LastAcknowledged, index);
    }

    /// <summary>
    /// A read sees every write that was acknowledged before it was asked, and no restore that may still be lost.
    /// </summary>
    public void ReadConfirmed(ServerId id, (LogIndex Index, Term Term) at, LogIndex acknowledgedBefore)
    {
        Check(
            at.Index >= acknowledgedBefore,
            $"{id} confirmed a read at {at.Index} after {acknowledgedBefore} was acknowledged"
        );
        Check(
            !_restores.Contains(at),
            $"{id} confirmed a read of the restored state {at.Index} before it was committed"
        );
    }

    private static void Check(bool condition, string what)
    {
        if (!condition)
        {
            throw new SafetyException(what);
        }
    }
}

/// <summary>Something happened that must never be.</summary>
public sealed class SafetyException(string what) : Exception(what);
