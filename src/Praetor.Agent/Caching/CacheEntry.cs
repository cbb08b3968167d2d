using Praetor.Acl.Tokens;
using Praetor.Configuration;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Loops;
using Praetor.Links;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Caching;

/// <summary>
/// What is asked, apart from how fresh the answer must be. The token is part of it: each sees what it may read.
/// </summary>
internal readonly record struct CacheKey(string Method, ByteString Request);

/// <summary>A reply in the cache.</summary>
internal abstract class CacheEntry
{
    /// <summary>
    /// A reply is dropped after this time without use. As in Consul; so an agent can answer while the servers are down
    /// for long.
    /// </summary>
    public static readonly TimeSpan UnusedMax = TimeSpan.FromHours(72);

    /// <summary>When a client last asked for it, as a timestamp. The cache guards it.</summary>
    public long LastUse { get; set; }

    /// <summary>
    /// The memory of the request and the decoded reply; 0 until there is a reply. The cache guards it.
    /// </summary>
    public long Bytes { get; set; }

    /// <summary>The reply is not wanted any more.</summary>
    public abstract void End();
}

/// <summary>A reply as it was when it was fetched.</summary>
internal sealed class KeptReply<TReply>(TReply reply, long fetched, TokenWatch watch) : CacheEntry
{
    public TReply Reply => reply;

    /// <summary>When, as a timestamp.</summary>
    public long Fetched => fetched;

    /// <summary>Whether the token has changed or is gone since then.</summary>
    public bool HasOtherPermissions => watch.Changed.IsCancellationRequested;

    public override void End() => watch.Dispose();
}

/// <summary>
/// A reply that a blocking query keeps up to date. While the servers cannot be reached it stays as it is, and grows
/// old.
/// </summary>
/// <param name="fetch">Asks the servers: for an index above the given one, or at once for 0.</param>
/// <param name="settings">The configured rate.</param>
/// <param name="time">The clock.</param>
/// <param name="jitter">Varies the pauses before retries.</param>
internal sealed class FollowedReply<TReply>(
    Func<ulong, CancellationToken, ValueTask<RpcResult<TReply>>> fetch,
    Func<CacheSettings> settings,
    TimeProvider time,
    Jitter jitter
) : CacheEntry, IDisposable
    where TReply : QueryMeta
{
    // Callers without rights get empty replies and the roots of the mesh, and each costs a server a blocking query for
    // as long as it is followed.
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

    /// <summary>
    /// Fetches the reply again and again, until stopping, until it is not used any more or the token's rights change,
    /// or if the first fetch fails.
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
            // The agent stops, no client has asked for a long time, the token has changed, or there is no reply.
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

    /// <summary>Begins the time without use anew; false if it is over, or if there will be no reply.</summary>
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
            // A token that has lost its rights must not go on reading here.
            var isOutage = result.Error is { Kind: not RpcErrorKind.PermissionDenied } && _result.Error is null;
            _result = isOutage ? _result : result;
            _lostContact = isOutage ? _lostContact ?? time.GetTimestamp() : null;
            if (result.TryGet(out var reply, out _))
            {
                LimitUnusedLocked(IsEmpty(reply) || reply is IndexedCARoots ? UnusedEmptyMax : UnusedMax);
            }
        }

        _first.TrySetResult();
    }

    // Zero stays: the entry has ended.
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
                or IndexedCheckServiceNodes { Nodes: not { Count: > 0 } };
}
