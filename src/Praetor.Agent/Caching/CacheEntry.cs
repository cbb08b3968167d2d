using Praetor.Acl.Tokens;
using Praetor.Configuration;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Caching;

/// <summary>A request without its freshness options. It includes the token, because ACLs filter the reply.</summary>
internal readonly record struct CacheKey(string Method, ByteString Request);

/// <summary>A reply in the cache.</summary>
internal abstract class CacheEntry
{
    /// <summary>
    /// An unused entry is evicted after this time, as in Consul. The agent can therefore respond during a long outage
    /// of the servers.
    /// </summary>
    public static readonly TimeSpan UnusedMax = TimeSpan.FromHours(72);

    /// <summary>The timestamp of the last use by a client. The cache's lock guards it.</summary>
    public long LastUse { get; set; }

    /// <summary>
    /// The memory of the request, the decoded reply and the query; 0 until there is a reply. The cache guards it.
    /// </summary>
    public long Bytes { get; set; }

    /// <summary>The memory of the blocking query that refreshes the entry, which exceeds that of a small reply.</summary>
    public virtual int QueryBytes => 0;

    /// <summary>Called when the entry is removed from the cache.</summary>
    public abstract void End();
}

/// <summary>A cached reply that is not refreshed.</summary>
internal sealed class KeptReply<TReply>(TReply reply, long fetched, TokenWatch watch) : CacheEntry
{
    public TReply Reply => reply;

    /// <summary>The timestamp of the fetch.</summary>
    public long Fetched => fetched;

    /// <summary>Whether the token has been changed or deleted since the fetch.</summary>
    public bool HasOtherPermissions => watch.Changed.IsCancellationRequested;

    public override void End() => watch.Dispose();
}

/// <summary>
/// A cached reply that a blocking query refreshes. While the servers are unreachable, the last reply is kept and its
/// age grows.
/// </summary>
/// <param name="fetch">Runs a blocking query with the given index. Index 0 does not block.</param>
/// <param name="settings">The configured rate.</param>
/// <param name="time">The clock.</param>
/// <param name="jitter">Randomizes the retry delays.</param>
internal sealed class FollowedReply<TReply>(
    Func<ulong, CancellationToken, ValueTask<RpcResult<TReply>>> fetch,
    Func<CacheSettings> settings,
    TimeProvider time,
    Jitter jitter
) : CacheEntry, IDisposable
    where TReply : QueryMeta
{
    // Empty replies expire early. Clients without permissions can create such entries, and each entry
    // costs a server one blocking query.
    private static readonly TimeSpan UnusedEmptyMax = TimeSpan.FromSeconds(15);

    // As in Consul.
    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(2), TimeSpan.FromMinutes(1))
    {
        ImmediateRetries = 3,
    };

    private readonly ResettableTimeout _unused = new(UnusedMax, time, CancellationToken.None);
    private readonly TaskCompletionSource _first = new(TaskCreationOptions.RunContinuationsAsynchronously);

    // Guards the fields below.
    private readonly Lock _gate = new();
    private RpcResult<TReply> _result = RpcError.NoLeader;
    private long? _lostContact;
    private TimeSpan _unusedMax = UnusedMax;

    public override int QueryBytes => MemoryCosts.Request;

    /// <summary>
    /// Refreshes the reply until the agent stops, the entry expires or the token's permissions change. Also returns if
    /// the first fetch fails.
    /// </summary>
    public async Task RunAsync(TokenResolver tokens, string token, CancellationToken stopping)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopping, _unused.Token);

        try
        {
            using var watch = (await tokens.ResolveAsync(token, ended.Token)).TryGet(out var permissions, out _)
                ? tokens.Watch(token, permissions)
                : default;
            using var changed = CancellationTokenSource.CreateLinkedTokenSource(ended.Token, watch.Changed);
            var follower = new QueryFollower(Retries, jitter, time) { Rate = ConfiguredRate };
            // Clients wait for the first fetch, so a change of the token does not cancel it.
            await follower.RunAsync(
                (index, following) => FetchAsync(index, HasReply ? following : ended.Token),
                changed.Token
            );
        }
        catch (OperationCanceledException)
        {
            // The agent is stopping, the entry has expired, the token has changed, or there is no reply.
        }
        finally
        {
            _first.TrySetResult();
        }
    }

    private QueryRate ConfiguredRate()
    {
        var (perSecond, burstMax) = settings();
        return new QueryRate(perSecond, burstMax);
    }

    /// <exception cref="OperationCanceledException">Also if there is no reply to keep up to date.</exception>
    private async ValueTask<RpcResult<ulong>> FetchAsync(ulong index, CancellationToken cancellationToken)
    {
        var result = await fetch(index, cancellationToken);
        Store(result);
        if (result.TryGet(out var reply, out var error))
        {
            return reply.Index;
        }

        return HasReply ? error : throw new OperationCanceledException();
    }

    /// <summary>The reply, and for how long it may have been out of date. Waits for the first fetch.</summary>
    public async ValueTask<CachedReply<TReply>> ReadAsync(CancellationToken cancellationToken)
    {
        var isThere = _first.Task.IsCompleted;
        await _first.Task.WaitAsync(cancellationToken);
        lock (_gate)
        {
            var age = _lostContact is { } lost ? time.GetElapsedTime(lost) : TimeSpan.Zero;
            return new CachedReply<TReply>(_result, isThere ? age : null);
        }
    }

    /// <summary>Restarts the idle timeout. Returns false if the entry has expired or will have no reply.</summary>
    public bool TryUse()
    {
        if (_unused.IsOver || (_first.Task.IsCompleted && !HasReply))
        {
            return false;
        }

        lock (_gate)
        {
            _unused.Restart(_unusedMax);
        }

        return true;
    }

    public override void End()
    {
        lock (_gate)
        {
            LimitUnusedLocked(TimeSpan.Zero);
        }
    }

    public void Dispose() => _unused.Dispose();

    private bool HasReply
    {
        get
        {
            lock (_gate)
            {
                return _result.Error is null;
            }
        }
    }

    private void Store(RpcResult<TReply> result)
    {
        lock (_gate)
        {
            // A token that has lost its permissions must not keep reading from the cache.
            var isOutage = result.Error is { Kind: not RpcErrorKind.PermissionDenied } && _result.Error is null;
            _result = isOutage ? _result : result;
            _lostContact = isOutage ? _lostContact ?? time.GetTimestamp() : null;
            if (result.TryGet(out var reply, out _))
            {
                LimitUnusedLocked(IsEmpty(reply) ? UnusedEmptyMax : UnusedMax);
            }
        }

        _first.TrySetResult();
    }

    // A limit of zero is final, because it marks a removed entry.
    private void LimitUnusedLocked(TimeSpan limit)
    {
        if (limit != _unusedMax && _unusedMax != TimeSpan.Zero)
        {
            _unused.Restart(_unusedMax = limit);
        }
    }

    private static bool IsEmpty(QueryMeta reply) =>
        reply
            is IndexedServices { Services: not { Count: > 0 } }
                or IndexedServiceNodes { ServiceNodes: not { Count: > 0 } }
                or IndexedNodeServices { NodeServices: null }
                or IndexedCheckServiceNodes { Nodes: not { Count: > 0 } };
}
