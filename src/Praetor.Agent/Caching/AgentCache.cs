using System.Buffers;
using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Agent.Streaming;
using Praetor.Configuration;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Praetor.Model.Mesh;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Caching;

/// <summary>
/// Caches server replies for requests with <c>?cached</c>. Most entries are refreshed by a blocking query of their own.
/// The other entries are fetched again when a client requires a newer reply.
/// </summary>
/// <param name="link">The link to the servers.</param>
/// <param name="tokens">Reports changes of a token's permissions, which evict the token's entries.</param>
/// <param name="settings">Returns the rate limit for fetches, which a reload can change.</param>
/// <param name="time">The clock.</param>
/// <param name="jitter">Randomizes the retry delays.</param>
/// <param name="logger">For unexpected exceptions.</param>
public sealed class AgentCache(
    IServerLink link,
    TokenResolver tokens,
    Func<CacheSettings> settings,
    IMeterFactory meters,
    TimeProvider time,
    Jitter jitter,
    ILogger<AgentCache> logger
)
{
    /// <summary>
    /// The same limit as in <see cref="ServiceViews"/>. At the limit, the least recently used entry is evicted.
    /// </summary>
    private const int EntriesMax = 8000;

    /// <summary>
    /// In bytes. Longer requests bypass the cache, because each entry stores its request. This is twice the longest
    /// filter seen in practice.
    /// </summary>
    private const int RequestLengthMax = 8 * 1024;

    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(10);

    private readonly ChildTasks _followers = new(logger);
    private readonly CacheMetrics _metrics = new(meters);

    // Guards the fields below, and LastUse and Bytes of each entry.
    private readonly Lock _gate = new();
    private readonly Dictionary<CacheKey, CacheEntry> _entries = [];
    private long _bytes;

    /// <summary>
    /// Limits the memory of all entries, to about 60,000 typical instances on an agent with 2 GiB. At the limit, the
    /// least recently used entries are evicted.
    /// </summary>
    internal long BytesMax { get; set; } =
        Math.Clamp(MemoryShares.OfCaches.Responses.Bytes, 16 * 1024 * 1024, 128 * 1024 * 1024);

    /// <summary>Refreshes the entries until the agent stops.</summary>
    public Task RunAsync(CancellationToken stopping)
    {
        _metrics.Observe(CountEntries);
        return _followers.RunAsync(stopping);
    }

    /// <summary>Drops all replies, to free memory.</summary>
    public void Clear()
    {
        lock (_gate)
        {
            _entries.Keys.ToList().ForEach(DropLocked);
        }
    }

    /// <summary>Whether <c>?cached</c> applies to reads by this method. All others ignore it, as in Consul.</summary>
    public static bool Serves(RpcMethod method) =>
        method == CatalogMethods.ListServices
        || method == CatalogMethods.ServiceNodes
        || method == HealthMethods.ServiceNodes
        || method == DiscoveryChainMethods.Get
        || method == CAMethods.Roots
        || method == IntentionMethods.Match
        || method == PreparedQueryMethods.Execute;

    /// <summary>Serves a read from the cache. On a cache miss, it waits for a server's reply.</summary>
    /// <remarks>
    /// The results of prepared queries age from their fetch. The other replies are kept up to date, and age only while
    /// their refresh fails.
    /// </remarks>
    public ValueTask<CachedReply<TReply>> ReadAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
        where TRequest : QueryOptions
        where TReply : QueryMeta =>
        method == (object)PreparedQueryMethods.Execute
            ? KeepAsync(method, request, cancellationToken)
            : FollowAsync(method, request, cancellationToken);

    private async ValueTask<CachedReply<TReply>> FollowAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
        where TRequest : QueryOptions
        where TReply : QueryMeta
    {
        // Every client may read the root certificates. Parameters that the method ignores must not add entries.
        if (method == (object)CAMethods.Roots && request is DCSpecificRequest roots)
        {
            request = (TRequest)
                (QueryOptions)(
                    roots with
                    {
                        Filter = "",
                        NodeMetaFilters = null,
                        Source = QuerySource.Empty,
                        PeerName = "",
                    }
                );
        }

        var key = BuildKey(method, request);
        if (key.Request.Length > RequestLengthMax)
        {
            _metrics.Bypassed();
            var direct = (TRequest)(request with { UseCache = false });
            return new CachedReply<TReply>(await link.CallAsync(method, direct, cancellationToken), Age: null);
        }

        var cached = await Follow(key, method, request).ReadAsync(cancellationToken);
        if (!cached.Result.TryGet(out var reply, out _))
        {
            return cached;
        }

        if (reply.Index > request.MinQueryIndex && cached.Age > TimeSpan.Zero && IsTooOld(request, cached.Age.Value))
        {
            var fetched = await link.CallAsync(
                method,
                (TRequest)(request with { UseCache = false }),
                cancellationToken
            );
            if (!AcceptsStale(request, cached.Age.Value, fetched.Error))
            {
                _metrics.Bypassed();
                return new CachedReply<TReply>(fetched, Age: null);
            }
        }

        if (reply.Index <= request.MinQueryIndex)
        {
            // The client has already seen the cached reply, so its blocking query bypasses the cache.
            _metrics.Bypassed();
            return new CachedReply<TReply>(await link.CallAsync(method, request, cancellationToken), Age: null);
        }

        // Requests of all consistency levels share the entry.
        return reply.ConsistencyLevel != request.ConsistencyLevel
            ? cached with
            {
                Result = (TReply)(reply with { ConsistencyLevel = request.ConsistencyLevel }),
            }
            : cached;
    }

    /// <summary>Returns a stored reply, or calls a server if no stored reply is fresh enough.</summary>
    public async ValueTask<CachedReply<TReply>> KeepAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
        where TRequest : QueryOptions
    {
        var key = BuildKey(method, request);
        if (FindKept<TReply>(key) is { Age: { } age } fresh && !IsTooOld(request, age))
        {
            return fresh;
        }

        var resolved = await tokens.ResolveAsync(request.Token, cancellationToken);
        var result = await FetchAsync(method, request, cancellationToken);
        if (
            result.TryGet(out var reply, out _)
            && key.Request.Length <= RequestLengthMax
            && resolved.TryGet(out var permissions, out _)
        )
        {
            var entry = new KeptReply<TReply>(reply, time.GetTimestamp(), tokens.Watch(request.Token, permissions));
            lock (_gate)
            {
                AddLocked(key, entry);
            }

            Measure(key, entry, method, reply);
        }

        return FindKept<TReply>(key) is { Age: { } staleAge } stale && AcceptsStale(request, staleAge, result.Error)
            ? stale
            : new CachedReply<TReply>(result, Age: null);
    }

    private CachedReply<TReply>? FindKept<TReply>(CacheKey key) =>
        Find(key) is KeptReply<TReply> { HasOtherPermissions: false } kept
            ? new CachedReply<TReply>(kept.Reply, time.GetElapsedTime(kept.Fetched))
            : null;

    private static bool IsTooOld(QueryOptions request, TimeSpan age) =>
        request.MustRevalidate || (request.MaxAge != GoDuration.Zero && age > request.MaxAge.ToTimeSpan());

    /// <summary>Whether the client prefers an outdated reply to this error. Only the errors of an outage count.</summary>
    private static bool AcceptsStale(QueryOptions request, TimeSpan age, RpcError? error) =>
        error is { Kind: RpcErrorKind.Unavailable or RpcErrorKind.LeaderUnavailable or RpcErrorKind.RateLimited }
        && age < request.StaleIfError.ToTimeSpan();

    private FollowedReply<TReply> Follow<TRequest, TReply>(
        CacheKey key,
        RpcMethod<TRequest, TReply> method,
        TRequest request
    )
        where TRequest : QueryOptions
        where TReply : QueryMeta
    {
        lock (_gate)
        {
            if (_entries.GetValueOrDefault(key) is FollowedReply<TReply> known && known.TryUse())
            {
                known.LastUse = time.GetTimestamp();
                return known;
            }

            FollowedReply<TReply> entry = null!; // Set before the first fetch.
            entry = new FollowedReply<TReply>(
                async (index, stopping) =>
                {
                    var requested = (TRequest)(
                        request with
                        {
                            MinQueryIndex = index,
                            MaxQueryTime = GoDuration.From(WaitMax),
                        }
                    );
                    var result = await FetchAsync(method, requested, stopping);
                    if (result.TryGet(out var reply, out _) && reply.Index != index)
                    {
                        Measure(key, entry, method, reply);
                    }

                    return result;
                },
                settings,
                time,
                jitter
            );
            AddLocked(key, entry);
            _followers.Begin(stopping => RunAsync(key, entry, request.Token, stopping));
            return entry;
        }
    }

    private async Task RunAsync<TReply>(
        CacheKey key,
        FollowedReply<TReply> entry,
        string token,
        CancellationToken stopping
    )
        where TReply : QueryMeta
    {
        try
        {
            await entry.RunAsync(tokens, token, stopping);
        }
        finally
        {
            lock (_gate)
            {
                if (_entries.GetValueOrDefault(key) == entry)
                {
                    DropLocked(key);
                }
            }

            entry.Dispose();
        }
    }

    private async ValueTask<RpcResult<TReply>> FetchAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
        where TRequest : QueryOptions
    {
        var result = await link.CallAsync(method, request, cancellationToken);
        if (result.Error?.Code == RpcErrorCode.NoLeader && request is { MinQueryIndex: 0, AllowStale: false })
        {
            // Consul's cache can be filled without a leader, because it always reads stale data.
            result = await link.CallAsync(method, (TRequest)(request with { AllowStale = true }), cancellationToken);
        }

        _metrics.Fetched(isError: result.Error is not null);
        return result;
    }

    private int CountEntries()
    {
        lock (_gate)
        {
            return _entries.Count;
        }
    }

    private CacheEntry? Find(CacheKey key)
    {
        lock (_gate)
        {
            if (!_entries.TryGetValue(key, out var entry) || time.GetElapsedTime(entry.LastUse) > CacheEntry.UnusedMax)
            {
                return null;
            }

            entry.LastUse = time.GetTimestamp();
            return entry;
        }
    }

    private void AddLocked(CacheKey key, CacheEntry entry)
    {
        if (_entries.Count >= EntriesMax && !_entries.ContainsKey(key))
        {
            DropLocked(_entries.MinBy(static it => it.Value.LastUse).Key);
        }

        RemoveLocked(key);
        entry.LastUse = time.GetTimestamp();
        _entries[key] = entry;
    }

    /// <summary>Records the size of an entry's new reply, and evicts entries until the cache fits its limit.</summary>
    private void Measure(CacheKey key, CacheEntry entry, RpcMethod method, object? reply)
    {
        var replyBytes = Math.Max(reply is null ? 0 : method.EstimateMemory(reply), ReplyCopies.GetBytes(reply));
        var bytes = key.Request.Length + replyBytes + entry.QueryBytes;
        lock (_gate)
        {
            if (_entries.GetValueOrDefault(key) != entry)
            {
                return;
            }

            (_bytes, entry.Bytes) = (_bytes + bytes - entry.Bytes, bytes);
            while (_bytes > BytesMax)
            {
                DropLocked(
                    bytes > BytesMax
                        ? key
                        : _entries.Where(static it => it.Value.Bytes > 0).MinBy(static it => it.Value.LastUse).Key
                );
            }
        }
    }

    private void DropLocked(CacheKey key)
    {
        RemoveLocked(key);
        _metrics.Dropped();
    }

    private void RemoveLocked(CacheKey key)
    {
        if (_entries.Remove(key, out var entry))
        {
            _bytes -= entry.Bytes;
            entry.End();
        }
    }

    /// <summary>Builds the cache key, which omits the request's options for blocking and freshness.</summary>
    private static CacheKey BuildKey<TRequest, TReply>(RpcMethod<TRequest, TReply> method, TRequest request)
        where TRequest : QueryOptions
    {
        var requested = (TRequest)(
            request with
            {
                MinQueryIndex = 0,
                MaxQueryTime = default,
                AllowStale = false,
                MaxStaleDuration = default,
                UseCache = false,
                MaxAge = default,
                MustRevalidate = false,
                StaleIfError = default,
            }
        );
        var bytes = new ArrayBufferWriter<byte>();
        method.EncodeRequest(bytes, requested);
        return new CacheKey(method.Name, ByteString.Copy(bytes.WrittenSpan));
    }
}
