using System.Runtime.ExceptionServices;
using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Loops;

/// <summary>
/// Runs one blocking query for each key of a changing set, for example for the health of other nodes. Only one loop may
/// use an instance.
/// </summary>
/// <param name="query">Runs the blocking query for one key.</param>
/// <param name="changed">Called for each response and each error. Must not block.</param>
/// <param name="failed">Called with the error of a failed query, which is then retried.</param>
/// <param name="time">The clock for retries.</param>
/// <param name="jitter">Randomizes the retry delays.</param>
internal sealed class QueryWatches<TKey, TResponse>(
    WatchedQuery<TKey, TResponse> query,
    Action changed,
    Action<TKey, RpcError> failed,
    TimeProvider time,
    Jitter jitter
)
    where TKey : notnull
    where TResponse : class
{
    private readonly Dictionary<TKey, RunningWatch> _watches = [];
    private readonly Queue<RunningWatch> _ending = [];
    private long _version;
    private volatile ExceptionDispatchInfo? _failure;

    /// <summary>Counts the responses and errors of all watches.</summary>
    public long Version => Interlocked.Read(ref _version);

    /// <summary>Called with the key of each response and each error, before <c>changed</c>. Must not block.</summary>
    public Action<TKey>? Responded { get; init; }

    /// <summary>Starts and stops watches so that exactly these keys are watched.</summary>
    /// <exception cref="Exception">A watch has thrown an unexpected exception.</exception>
    public void Follow(IReadOnlySet<TKey> things, CancellationToken stopping)
    {
        ThrowIfFailed();
        _watches.Keys.Where(thing => !things.Contains(thing)).ToList().ForEach(End);
        foreach (var thing in things)
        {
            Start(thing, stopping);
        }
    }

    /// <summary>Call this in each round, unless the round calls <see cref="Follow"/>.</summary>
    /// <exception cref="Exception">A watch has thrown an unexpected exception.</exception>
    public void ThrowIfFailed() => _failure?.Throw();

    /// <summary>Watches a key, unless it is watched already.</summary>
    public void Start(TKey thing, CancellationToken stopping)
    {
        if (!_watches.ContainsKey(thing))
        {
            var watch = new QueryWatch<TKey, TResponse>(thing, query, () => OnResult(thing), failed, time, jitter);
            _watches.Add(thing, new RunningWatch(watch, ObserveAsync(watch, stopping)));
        }
    }

    /// <summary>Stops watching a key, and releases the watches that have finished since they were stopped.</summary>
    public void End(TKey thing)
    {
        while (_ending.TryPeek(out var oldest) && oldest.Ended.IsCompleted)
        {
            _ending.Dequeue().Watch.Dispose();
        }

        if (_watches.Remove(thing, out var watch))
        {
            watch.Watch.End();
            _ending.Enqueue(watch);
        }
    }

    /// <summary>Ends the backoff of the watches that have had only errors, by replacing them with new watches.</summary>
    public void RestartFailed(CancellationToken stopping)
    {
        var failing = _watches.Where(static it => it.Value.Watch is { Response: null, Error: not null });
        foreach (var (thing, _) in failing.ToList())
        {
            End(thing);
            Start(thing, stopping);
        }
    }

    /// <summary>The latest response for a key; null before the first one.</summary>
    public TResponse? Find(TKey thing) => _watches.GetValueOrDefault(thing)?.Watch.Response;

    /// <summary>The error of the last query for a key; null if there was none.</summary>
    public RpcError? FindError(TKey thing) => _watches.GetValueOrDefault(thing)?.Watch.Error;

    /// <summary>The last error for a key if its last two queries have failed; otherwise null.</summary>
    public RpcError? FindRepeatedError(TKey thing) => _watches.GetValueOrDefault(thing)?.Watch.RepeatedError;

    /// <summary>Ends all watches and waits for them.</summary>
    public async ValueTask StopAsync()
    {
        foreach (var watch in _watches.Values)
        {
            watch.Watch.End();
        }

        foreach (var watch in _ending.Concat(_watches.Values))
        {
            await watch.Ended;
            watch.Watch.Dispose();
        }
    }

    private async Task ObserveAsync(QueryWatch<TKey, TResponse> watch, CancellationToken stopping)
    {
        try
        {
            await watch.RunAsync(stopping);
        }
        catch (Exception unexpected)
        {
            // Wake the loop, so that Follow rethrows the exception. The loop must not keep using a response that is no
            // longer updated.
            _failure = ExceptionDispatchInfo.Capture(unexpected);
            OnChanged();
        }
    }

    private void OnResult(TKey thing)
    {
        Responded?.Invoke(thing);
        OnChanged();
    }

    private void OnChanged()
    {
        Interlocked.Increment(ref _version);
        changed();
    }

    private sealed record RunningWatch(QueryWatch<TKey, TResponse> Watch, Task Ended);
}

/// <summary>Runs a blocking query for one key, which waits for an index above the given one.</summary>
internal delegate ValueTask<RpcResult<WatchResult<TResponse>>> WatchedQuery<TKey, TResponse>(
    TKey thing,
    ulong index,
    CancellationToken cancellationToken
);

/// <summary>The value that a watched query returned, and the index of that value.</summary>
internal readonly record struct WatchResult<T>(ulong Index, T Value);
