using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Loops;

/// <summary>Repeats a blocking query for one key, and keeps the latest response.</summary>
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
    private volatile RpcError? _repeatedError;

    /// <summary>The latest response; null before the first one.</summary>
    public TResponse? Response => _response;

    /// <summary>Why the last query failed; null if it did not.</summary>
    public RpcError? Error => _error;

    /// <summary>Why the last query failed, if the query before it has failed too.</summary>
    public RpcError? RepeatedError => _repeatedError;

    /// <summary>Cancels the watch without waiting for it to finish.</summary>
    public void End() => _ended.Cancel();

    /// <summary>Repeats the query until the watch is cancelled, with a backoff after errors.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(_ended.Token, stopping);
        try
        {
            await new QueryFollower(Retries, jitter, time).RunAsync(FetchAsync, ended.Token);
        }
        catch (OperationCanceledException) when (ended.IsCancellationRequested)
        {
            // The response is no longer needed, or the agent is stopping.
        }
    }

    /// <summary>Call this only after <c>RunAsync</c> has finished.</summary>
    public void Dispose() => _ended.Dispose();

    private async ValueTask<RpcResult<ulong>> FetchAsync(ulong index, CancellationToken cancellationToken)
    {
        if (!(await query(thing, index, cancellationToken)).TryGet(out var response, out var error))
        {
            _repeatedError = _error is null ? null : error;
            _error = error;
            changed();
            failed(thing, error);
            return error;
        }

        _error = null;
        _response = response.Value;
        _repeatedError = null;
        changed();
        return response.Index;
    }
}
