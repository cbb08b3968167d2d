using Praetor.Consensus.Core;

namespace Praetor.Consensus.Driver;

/// <summary>
/// The requests whose entries are in the log and not committed, in the order of their entries. Belongs to the core's
/// loop.
/// </summary>
internal sealed class AwaitedEntries
{
    private readonly Queue<(IPendingEntry Request, LogIndex Index, Term Term, long AcceptedAt)> _awaited = new();

    // Traced requests whose entries are not yet durable here. They may already be committed, because a majority can be
    // faster than this server's disk.
    private readonly Queue<(EntryTrace Trace, LogIndex Index)> _traced = new();

    /// <param name="request">
    /// Ended by <see cref="EndLost"/> or <see cref="Stop"/>, unless <see cref="TakeCommitted"/> returns it before.
    /// </param>
    /// <param name="index">The index of its entry.</param>
    /// <param name="term">The term of its entry.</param>
    /// <param name="acceptedAt">When the leader accepted the request, on the caller's clock.</param>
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
    /// Removes and returns the requests whose entries are committed. A request is not returned if a new leader has
    /// replaced its entry with another one at the same index.
    /// </summary>
    /// <param name="commit">The last committed index.</param>
    /// <param name="termAt">The term that the log has at an index.</param>
    /// <param name="oldestAcceptedAt">
    /// When the oldest returned request was accepted. Undefined if none is returned.
    /// </param>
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

    /// <summary>Fails the requests from terms in which this server no longer leads.</summary>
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
