using Praetor.Foundation.Loops;
using Praetor.Links;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Loops;

/// <summary>Follows what the servers answer about one thing, with queries that wait for a change.</summary>
internal sealed class QueryWatch<TKey, TResponse>(
    TKey thing,
    WatchedQuery<TKey, TResponse> query,
    Action changed,
    Action<TKey, RpcError> failed,
    TimeProvider time,
    Jitter jitter
) : IDisposable
    where TResponse : class
{
    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(1));

    private readonly CancellationTokenSource _ended = new();
    private volatile TResponse? _response;
    private volatile RpcError? _error;

    /// <summary>The latest answer; null before the first one.</summary>
    public TResponse? Response => _response;

    /// <summary>Why the last query failed; null if it did not.</summary>
    public RpcError? Error => _error;

    /// <summary>Ends the watch soon; does not wait.</summary>
    public void End() => _ended.Cancel();

    /// <summary>Asks until the end. After an error it asks again, after a pause that grows.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(_ended.Token, stopping);
        try
        {
            await new QueryFollower(Retries, jitter, time).RunAsync(FetchAsync, ended.Token);
        }
        catch (OperationCanceledException) when (ended.IsCancellationRequested)
        {
            // The answer is no longer needed, or the agent stops.
        }
    }

    /// <summary>Only when the watch has ended.</summary>
    public void Dispose() => _ended.Dispose();

    private async ValueTask<RpcResult<ulong>> FetchAsync(ulong index, CancellationToken cancellationToken)
    {
        if (!(await query(thing, index, cancellationToken)).TryGet(out var response, out var error))
        {
            _error = error;
            changed();
            failed(thing, error);
            return error;
        }

        _error = null;
        _response = response.Value;
        changed();
        return response.Index;
    }
}
