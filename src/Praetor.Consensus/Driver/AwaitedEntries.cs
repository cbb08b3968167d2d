using Praetor.Consensus.Core;

namespace Praetor.Consensus.Driver;

/// <summary>
/// The requests whose entries are in the log and not committed, in the order of their entries. Belongs to the core's
/// loop.
/// </summary>
internal sealed class AwaitedEntries
{
    private readonly Queue<(IPendingEntry Request, LogIndex Index, Term Term, long AcceptedAt)> _awaited = new();

    // The traced ones whose entries are not durable here. They may be committed already: a majority may be faster than
    // this server's disk.
    private readonly Queue<(EntryTrace Trace, LogIndex Index)> _traced = new();

    /// <param name="request">
    /// Ended by <see cref="EndLost"/> or <see cref="Stop"/>, unless <see cref="TakeCommitted"/> returns it before.
    /// </param>
    /// <param name="index">The index of its entry.</param>
    /// <param name="term">The term of its entry.</param>
    /// <param name="acceptedAt">When the leader took it, as the caller measures time.</param>
    public void Add(IPendingEntry request, LogIndex index, Term term, long acceptedAt)
    {
        _awaited.Enqueue((request, index, term, acceptedAt));
        if (request.Trace is { } trace)
        {
            trace.Accepted();
            _traced.Enqueue((trace, index));
        }
    }

    /// <summary>Notes for traced requests that this server has their entries on its disk.</summary>
    /// <param name="last">The last durable entry.</param>
    public void NoteDurable(LogIndex last)
    {
        while (_traced.TryPeek(out var head) && head.Index <= last)
        {
            _traced.Dequeue().Trace.Durable();
        }
    }

    /// <summary>
    /// Takes the requests whose entries are committed. If this server has just lost its leadership, the new leader may
    /// have replaced an entry: its request is not among them, though another entry with its index is committed.
    /// </summary>
    /// <param name="commit">The last committed index.</param>
    /// <param name="termAt">The term that the log has at an index.</param>
    /// <param name="oldestAcceptedAt">When the one that waited longest was taken; undefined if there is none.</param>
    public (LogIndex Index, IPendingEntry Request)[] TakeCommitted(
        LogIndex commit,
        Func<LogIndex, Term?> termAt,
        out long oldestAcceptedAt
    )
    {
        oldestAcceptedAt = _awaited.TryPeek(out var head) ? head.AcceptedAt : 0;
        var count = 0;
        foreach (var (_, index, term, _) in _awaited)
        {
            if (index > commit || termAt(index) != term)
            {
                break;
            }

            count++;
        }

        var taken = new (LogIndex, IPendingEntry)[count];
        for (var at = 0; at < count; at++)
        {
            var (request, index, _, _) = _awaited.Dequeue();
            request.Trace?.Committed();
            taken[at] = (index, request);
        }

        return taken;
    }

    /// <summary>Ends the requests whose entries this server no longer leads to a commit.</summary>
    /// <param name="leads">The term in which this server leads; null if it does not.</param>
    public void EndLost(Term? leads)
    {
        while (_awaited.TryPeek(out var head) && head.Term != leads)
        {
            _awaited.Dequeue().Request.End(RequestEnd.LeadershipLost);
        }
    }

    /// <summary>Ends all requests: the node is stopping.</summary>
    public void Stop()
    {
        while (_awaited.TryDequeue(out var awaited))
        {
            awaited.Request.Stop();
        }
    }
}
