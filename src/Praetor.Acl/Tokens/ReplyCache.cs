using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;

namespace Praetor.Acl.Tokens;

/// <summary>A server's reply, and the timestamp from which the server must be asked again.</summary>
internal sealed record CachedReply<T>(T Reply, long StaleAt);

/// <summary>
/// Caches one type of server reply for token resolution. A reply is kept for its TTL, or longer if the down policy says
/// so. Concurrent requests for a reply share one call. Errors are not cached. Thread-safe.
/// </summary>
internal sealed class ReplyCache<T>(TimeSpan ttl, AclSettings settings, ChildTasks tasks, TimeProvider time)
{
    // Consul's servers cache this many tokens, and its clients a tenth as many.
    private const int GenerationSize = 10_240;

    // Limits the concurrent calls for different tokens. Further requests are rejected, so that random secrets cannot
    // fill the memory while the servers are down.
    private const int CallsMax = 4096;

    // A server that hangs, or whose packets are dropped, fails a call only after many seconds. A healthy server
    // responds well within this time.
    private static readonly TimeSpan OverdueAfter = TimeSpan.FromSeconds(2);

    // How long an outage extends a cached reply. A failed call takes seconds. With a TTL of zero, the default for
    // roles, every request would otherwise wait for such a call.
    private readonly TimeSpan _extension = ttl > TimeSpan.Zero ? ttl : TimeSpan.FromSeconds(30);
    private readonly BoundedCache<string, CachedReply<T>> _replies = new(GenerationSize);

    // Guards _calls, the calls under way.
    private readonly Lock _lock = new();
    private readonly Dictionary<string, Call> _calls = [];

    public async ValueTask<RpcResult<CachedReply<T>>> GetAsync(
        string key,
        Func<CancellationToken, ValueTask<RpcResult<T>>> fetch,
        CancellationToken cancellationToken
    )
    {
        var cached = _replies.Find(key);
        if (cached is not null && time.GetTimestamp() < cached.StaleAt)
        {
            return cached;
        }

        if (cached is not null && settings.DownPolicy == "async-cache")
        {
            TryJoinCall(key, fetch, waiter: null, isKnown: true);
            return cached;
        }

        var waiter = new TaskCompletionSource<RpcResult<CachedReply<T>>>(
            TaskCreationOptions.RunContinuationsAsynchronously
        );
        return TryJoinCall(key, fetch, waiter, isKnown: cached is not null)
            ? await CancellableWait.WaitAsync(waiter, cancellationToken)
            : new RpcError(RpcErrorCode.RateLimited, WellKnownErrors.CallsRateLimited);
    }

    public void Remove(string key) => _replies.Remove(key);

    /// <summary>
    /// Joins the pending call for a key, or starts one. The limit on calls does not apply to cached keys.
    /// </summary>
    private bool TryJoinCall(
        string key,
        Func<CancellationToken, ValueTask<RpcResult<T>>> fetch,
        TaskCompletionSource<RpcResult<CachedReply<T>>>? waiter,
        bool isKnown
    )
    {
        lock (_lock)
        {
            if (!_calls.TryGetValue(key, out var call))
            {
                if (_calls.Count >= CallsMax && !isKnown)
                {
                    return false;
                }

                _calls.Add(key, call = new Call());
                tasks.Begin(stopping => CallAsync(key, fetch, stopping));
            }

            if (waiter is not null)
            {
                call.Add(waiter);
            }

            return true;
        }
    }

    private async Task CallAsync(
        string key,
        Func<CancellationToken, ValueTask<RpcResult<T>>> fetch,
        CancellationToken stopping
    )
    {
        RpcResult<CachedReply<T>> result = new RpcError(
            RpcErrorCode.Internal,
            "the resolution of the token was interrupted"
        );
        try
        {
            using var overdue =
                settings.ExtendsCache && _replies.Find(key) is not null
                    ? time.CreateTimer(_ => ServeFromCache(key), null, OverdueAfter, Timeout.InfiniteTimeSpan)
                    : null;
            result = Keep(key, await fetch(stopping));
        }
        finally
        {
            lock (_lock)
            {
                _calls[key].Complete(result);
                _calls.Remove(key);
            }
        }
    }

    /// <summary>
    /// Completes the waiting requests from the cache. The entry stays stale, so the server's reply takes effect as soon
    /// as it arrives.
    /// </summary>
    private void ServeFromCache(string key)
    {
        if (_replies.Find(key) is { } cached)
        {
            lock (_lock)
            {
                _calls.GetValueOrDefault(key)?.Complete(cached);
            }
        }
    }

    private RpcResult<CachedReply<T>> Keep(string key, RpcResult<T> result)
    {
        if (result.TryGet(out var reply, out var error))
        {
            return _replies.Set(key, new CachedReply<T>(reply, time.TimestampAfter(ttl)));
        }

        if (error.IsOutage && settings.ExtendsCache && _replies.Find(key) is { } cached)
        {
            return _replies.Set(key, cached with { StaleAt = time.TimestampAfter(_extension) });
        }

        if (error.Kind != RpcErrorKind.RateLimited)
        {
            _replies.Remove(key);
        }

        return error;
    }

    /// <summary>
    /// The requests that wait for one call. Once there is a result, further requests get it immediately.
    /// </summary>
    private sealed class Call
    {
        private readonly List<TaskCompletionSource<RpcResult<CachedReply<T>>>> _waiters = [];
        private RpcResult<CachedReply<T>>? _response;

        public void Add(TaskCompletionSource<RpcResult<CachedReply<T>>> waiter)
        {
            _waiters.Add(waiter);
            if (_response is { } response)
            {
                Complete(response);
            }
        }

        public void Complete(RpcResult<CachedReply<T>> response)
        {
            _response = response;
            _waiters.ForEach(waiter => waiter.TrySetResult(response));
            _waiters.Clear();
        }
    }
}
