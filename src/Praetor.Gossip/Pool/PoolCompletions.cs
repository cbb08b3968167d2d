using Praetor.Gossip.Serf;
using Praetor.Gossip.Swim;

namespace Praetor.Gossip.Pool;

/// <summary>
/// Tracks the callers that wait for a join, a query or a leave to complete. Only the pool's loop may use it.
/// </summary>
internal sealed class PoolCompletions
{
    private readonly Dictionary<long, TaskCompletionSource<string?>> _joins = [];
    private readonly Dictionary<long, PendingQuery> _queries = [];
    private readonly List<TaskCompletionSource<string?>> _leavers = [];

    public void Add(long join, TaskCompletionSource<string?> done) => _joins.Add(join, done);

    public void Add(long query, PendingQuery pending) => _queries.Add(query, pending);

    public void Add(TaskCompletionSource<string?> left) => _leavers.Add(left);

    /// <summary>Completes the caller that waits for this join.</summary>
    public void Joined(JoinEnd end)
    {
        if (_joins.Remove(end.Request, out var done))
        {
            done.TrySetResult(end.Error);
        }
    }

    /// <summary>Completes all callers that wait for this member to leave.</summary>
    public void Left()
    {
        foreach (var left in _leavers)
        {
            left.TrySetResult(null);
        }

        _leavers.Clear();
    }

    /// <summary>Completes a query with the error that prevented it from being sent.</summary>
    public void Reject(long query, string rejection)
    {
        if (_queries.Remove(query, out var pending))
        {
            pending.End(rejection);
        }
    }

    /// <summary>Handles an event about a query that this member sent. Returns false for any other event.</summary>
    public bool TryTake(SerfEvent happened)
    {
        switch (happened)
        {
            case SerfEvent.Acknowledged ack:
                _queries.GetValueOrDefault(ack.Request)?.Acks.Add(ack.From);
                return true;
            case SerfEvent.ResponseReceived response:
                if (_queries.GetValueOrDefault(response.Request)?.Take(response) == true)
                {
                    _queries.Remove(response.Request);
                }

                return true;
            case SerfEvent.QueryEnded ended:
                if (_queries.Remove(ended.Request, out var over))
                {
                    over.End(error: null);
                }

                return true;
            default:
                return false;
        }
    }

    /// <summary>Cancels all waiting callers when the pool stops.</summary>
    public void CancelAll()
    {
        foreach (var join in _joins.Values)
        {
            join.TrySetCanceled();
        }

        foreach (var query in _queries.Values)
        {
            query.Cancel();
        }

        foreach (var left in _leavers)
        {
            left.TrySetCanceled();
        }
    }
}

/// <summary>
/// Collects the acks and responses of a query that this member sent. The size of the pool limits their number.
/// </summary>
internal sealed class PendingQuery(int members, bool endsWithLastResponse, TaskCompletionSource<QueryResult> done)
{
    private readonly List<KeyValuePair<string, byte[]?>> _responses = [];

    public List<string> Acks { get; } = [];

    /// <summary>Records a response. Returns true if the response completed the query.</summary>
    public bool Take(SerfEvent.ResponseReceived response)
    {
        _responses.Add(KeyValuePair.Create(response.From, response.Payload));
        if (!endsWithLastResponse || _responses.Count < members)
        {
            return false;
        }

        End(error: null);
        return true;
    }

    public void End(string? error) => done.TrySetResult(new QueryResult(error, members, Acks, _responses));

    public void Cancel() => done.TrySetCanceled();
}
