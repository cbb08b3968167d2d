using System.Runtime.ExceptionServices;
using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Loops;

/// <summary>
/// Knows what the servers answer about a changing set of things, such as the health of other nodes. There is one
/// waiting query for each thing. For one loop alone.
/// </summary>
/// <param name="query">Runs the blocking query for one key.</param>
/// <param name="changed">Called when there is an answer or an error. Must not wait.</param>
/// <param name="failed">Called when a query failed, with the reason; it is repeated.</param>
/// <param name="time">The clock for retries.</param>
/// <param name="jitter">Varies the pauses before retries.</param>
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
    private readonly List<RunningWatch> _ending = [];
    private long _version;
    private volatile ExceptionDispatchInfo? _failure;

    /// <summary>Counts the answers and errors about all things.</summary>
    public long Version => Interlocked.Read(ref _version);

    /// <summary>Watches these things from now on, and no others.</summary>
    /// <exception cref="Exception">A watch failed with it.</exception>
    public void Follow(IReadOnlySet<TKey> things, CancellationToken stopping)
    {
        _failure?.Throw();
        foreach (var (thing, watch) in _watches.Where(it => !things.Contains(it.Key)).ToList())
        {
            watch.Watch.End();
            _watches.Remove(thing);
            _ending.Add(watch);
        }

        foreach (var ended in _ending.FindAll(static watch => watch.Ended.IsCompleted))
        {
            _ending.Remove(ended);
            ended.Watch.Dispose();
        }

        foreach (var thing in things.Where(thing => !_watches.ContainsKey(thing)))
        {
            var watch = new QueryWatch<TKey, TResponse>(thing, query, OnChanged, failed, time, jitter);
            _watches.Add(thing, new RunningWatch(watch, ObserveAsync(watch, stopping)));
        }
    }

    /// <summary>The latest answer about a thing; null before the first one.</summary>
    public TResponse? Find(TKey thing) => _watches.GetValueOrDefault(thing)?.Watch.Response;

    /// <summary>Why the last query about a thing failed; null if it did not.</summary>
    public RpcError? ErrorOf(TKey thing) => _watches.GetValueOrDefault(thing)?.Watch.Error;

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
            // The loop is woken and gets it from Follow: it must not go on with an answer that is no longer updated.
            _failure = ExceptionDispatchInfo.Capture(unexpected);
            OnChanged();
        }
    }

    private void OnChanged()
    {
        Interlocked.Increment(ref _version);
        changed();
    }

    private sealed record RunningWatch(QueryWatch<TKey, TResponse> Watch, Task Ended);
}

/// <summary>Waits until the index of the answer about a thing is above a known one.</summary>
internal delegate ValueTask<RpcResult<WatchResult<TResponse>>> WatchedQuery<TKey, TResponse>(
    TKey thing,
    ulong index,
    CancellationToken cancellationToken
);

/// <summary>The value that a watched query returned, and the index of that value.</summary>
internal readonly record struct WatchResult<T>(ulong Index, T Value);
