using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Agent.Caching;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Leaves;

/// <summary>
/// Caches the leaf certificates and private keys of services, in memory only. Requests for the same service and names
/// share a certificate, and each request needs <c>service:write</c>. The request that finds a certificate due renews
/// it, so an unused certificate costs nothing. From the first request on, one blocking query watches the CA roots.
/// </summary>
public sealed partial class LeafCache
{
    // The same limit as in the agent's cache. At the limit, the least recently used certificate is evicted.
    private const int EntriesMax = 8000;

    // A usual leaf certificate with its private key, as UTF-16 text.
    private const int BytesPerEntry = 2560;

    // A certificate contains the name several times, and the client chooses it. This is four times the DNS limit.
    private const int ServiceLengthMax = 1024;

    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(10);
    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(30));

    private readonly LeafSource _source;
    private readonly TokenResolver _tokens;
    private readonly TimeProvider _time;
    private readonly QueryFollower _follower;
    private readonly ChildTasks _followers;
    private readonly RateLimitedLog _clockWarnings;
    private readonly ILogger _logger;

    // Guards the fields below, and the entries.
    private readonly Lock _gate = new();
    private readonly Dictionary<LeafKey, LeafEntry> _entries = [];
    private volatile KnownRoots? _roots;
    private bool _endsWaits;

    internal LeafCache(
        LeafSource source,
        TokenResolver tokens,
        TimeProvider time,
        Jitter jitter,
        ILogger<LeafCache> logger
    )
    {
        (_source, _tokens, _time, _logger) = (source, tokens, time, logger);
        _follower = new QueryFollower(Retries, jitter, time);
        _followers = new ChildTasks(logger);
        _clockWarnings = new RateLimitedLog(time, TimeSpan.FromMinutes(5));
        Failures = new SigningFailures(time);
    }

    /// <summary>The renewal of the agent's own certificate also records its failures here.</summary>
    public SigningFailures Failures { get; }

    internal long MemoryBytes { get; init; } = HeapLimit.Bytes;

    /// <summary>Watches the CA roots from the first request until the agent stops.</summary>
    public Task RunAsync(CancellationToken stopping) => _followers.RunAsync(stopping);

    /// <summary>
    /// Returns a service's leaf certificate. If the client already has it, this blocks until the next certificate, or
    /// returns the same one at the timeout.
    /// </summary>
    public async ValueTask<CachedReply<IssuedCert>> ReadAsync(LeafQuery query, CancellationToken cancellationToken)
    {
        if (query.Kind == LeafKind.Server && _tokens.ResolveServerSecret(query.Token) is not null)
        {
            return await ReadForServerAsync(query, cancellationToken);
        }

        if (
            !(await _tokens.ResolveAsync(query.Token, cancellationToken)).TryGet(out var permissions, out var rejection)
        )
        {
            return new(rejection, Age: null);
        }

        if (
            (
                permissions.Require(ChooseResource(query.Kind), AclAccess.Write, query.Service)
                ?? Validate(query.Service)
            ) is
            { } fault
        )
        {
            return new(fault, Age: null);
        }

        using var watch = _tokens.Watch(query.Token, permissions);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(watch.Changed, cancellationToken);
        var key = query.Key;
        var entry = Enter(key);
        try
        {
            var reply = await ReadAsync(entry, query, ended.Token);
            if (await _tokens.StillHasAsync(query.Token, permissions, cancellationToken))
            {
                return reply;
            }
        }
        catch (OperationCanceledException)
            when (watch.Changed.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            // The token has changed, so the request restarts with the new permissions.
        }
        finally
        {
            Leave(key, entry);
        }

        return await ReadAsync(query with { Index = 0 }, cancellationToken);
    }

    /// <summary>Completes all blocking queries, because the agent is about to stop.</summary>
    public void EndWaits()
    {
        lock (_gate)
        {
            _endsWaits = true;
            WakeAllLocked();
        }
    }

    /// <summary>The servers' own secret is no ACL token, so it has no rules to check or to watch.</summary>
    private async ValueTask<CachedReply<IssuedCert>> ReadForServerAsync(
        LeafQuery query,
        CancellationToken cancellationToken
    )
    {
        var key = query.Key;
        var entry = Enter(key);
        try
        {
            return await ReadAsync(entry, query, cancellationToken);
        }
        finally
        {
            Leave(key, entry);
        }
    }

    private static AclResource ChooseResource(LeafKind kind) =>
        kind switch
        {
            LeafKind.Server => AclResource.Acl,
            LeafKind.MeshGateway => AclResource.Mesh,
            _ => AclResource.Service,
        };

    private static RpcError? Validate(string service) =>
        service.Length switch
        {
            0 => RpcError.Invalid("URI must be either service, agent, server, or kind"),
            > ServiceLengthMax => RpcError.Invalid("the name of the service is longer than 1024 characters"),
            _ => null,
        };

    private async ValueTask<CachedReply<IssuedCert>> ReadAsync(
        LeafEntry entry,
        LeafQuery query,
        CancellationToken cancellationToken
    )
    {
        var wait =
            query.Wait.ToTimeSpan() is var requested && requested > TimeSpan.Zero && requested < WaitMax
                ? requested
                : WaitMax;
        var began = _time.GetTimestamp();
        var known = entry.Leaf?.Certificate;
        var isWaiting = known is not null && query.Index >= known.ModifyIndex;
        while (true)
        {
            if (!(await CurrentAsync(entry, query, isWaiting, cancellationToken)).TryGet(out var leaf, out var error))
            {
                return new(error, Age: null);
            }

            // The index alone is not enough, because a rebuilt cluster counts from 1 again.
            var isKnown = ReferenceEquals(leaf.Certificate, known);
            if (!isWaiting || !isKnown)
            {
                var age = TimeSpan.FromTicks(Math.Max(0, (_time.GetUtcNow() - leaf.Fetched).Ticks));
                return new(leaf.Certificate, isKnown ? age : null);
            }

            if (!await WaitAsync(entry, leaf, wait - _time.GetElapsedTime(began), cancellationToken))
            {
                return new(leaf.Certificate, Age: null);
            }
        }
    }

    /// <summary>
    /// Returns the entry's certificate, after renewing it if it is due. If the renewal fails, an unexpired certificate
    /// stays in use, unless ACLs denied the request.
    /// </summary>
    private async ValueTask<RpcResult<Leaf>> CurrentAsync(
        LeafEntry entry,
        LeafQuery query,
        bool isWaiting,
        CancellationToken cancellationToken
    )
    {
        if (!(_roots ?? await FetchRootsAsync(0, cancellationToken)).TryGet(out var roots, out var noRoots))
        {
            return noRoots;
        }

        await entry.Signing.AcquireAsync(cancellationToken);
        try
        {
            var old = entry.Leaf;
            var now = _time.GetUtcNow();
            if (old is not null && now < old.DueAt(roots, isWaiting) && !old.IsEarlyAt(now))
            {
                return old;
            }

            var signed = await _source.SignAsync(query, roots, cancellationToken);
            Failures.Record(signed.Error, old);
            if (!signed.TryGet(out var leaf, out var error))
            {
                if (old is null || old.Expires <= _time.GetUtcNow() || error.Kind == RpcErrorKind.PermissionDenied)
                {
                    return error;
                }

                LogNotRenewed(_logger, query.Service, old.Certificate.ValidBefore, error.Text);
                leaf = _source.AfterFailure(old, roots, error);
            }
            else if (!leaf.HasArrivedValid && _clockWarnings.IsDue(out _))
            {
                LogClocksDiffer(_logger, query.Service, leaf.Certificate.ValidAfter, leaf.Certificate.ValidBefore);
            }

            leaf = error is null ? _source.SoonerValid(old, leaf) : leaf;
            lock (_gate)
            {
                entry.Leaf = leaf;
                entry.Wake();
            }

            return leaf;
        }
        finally
        {
            entry.Signing.Release();
        }
    }

    /// <summary>
    /// Waits until the certificate is due, or the certificate or the roots change. Returns false if no wait time is
    /// left or the agent is stopping.
    /// </summary>
    private async ValueTask<bool> WaitAsync(
        LeafEntry entry,
        Leaf leaf,
        TimeSpan rest,
        CancellationToken cancellationToken
    )
    {
        var signal = Waiting.NewSignal();
        TimeSpan untilDue;
        lock (_gate)
        {
            if (_endsWaits || rest <= TimeSpan.Zero)
            {
                return false;
            }

            untilDue =
                ReferenceEquals(entry.Leaf, leaf) && _roots is { } roots
                    ? leaf.DueAt(roots, isWaiting: true) - _time.GetUtcNow()
                    : TimeSpan.Zero;
            entry.Waiters.Add(signal);
        }

        try
        {
            await Waiting.ForAsync(signal, untilDue < rest ? untilDue : rest, _time, cancellationToken);
            return true;
        }
        finally
        {
            lock (_gate)
            {
                entry.Waiters.Remove(signal);
            }
        }
    }

    private async ValueTask<RpcResult<KnownRoots>> FetchRootsAsync(ulong index, CancellationToken cancellationToken)
    {
        if (!(await _source.RootsAsync(index, WaitMax, cancellationToken)).TryGet(out var reply, out var error))
        {
            return error;
        }

        lock (_gate)
        {
            var before = _roots;
            var roots = KnownRoots.FromReply(reply, before, _time.GetUtcNow());
            _roots = roots;
            if (before is null)
            {
                _followers.Begin(stopping => _follower.RunAsync(FollowAsync, stopping));
            }
            else if (before != roots)
            {
                WakeAllLocked();
            }

            return roots;
        }
    }

    private async ValueTask<RpcResult<ulong>> FollowAsync(ulong index, CancellationToken stopping)
    {
        lock (_gate)
        {
            foreach (var (key, entry) in _entries)
            {
                if (entry.Users == 0 && _time.GetElapsedTime(entry.LastUse) > CacheEntry.UnusedMax)
                {
                    _entries.Remove(key);
                }
            }
        }

        return (await FetchRootsAsync(index, stopping)).TryGet(out var roots, out var error) ? roots.Index : error;
    }

    private void WakeAllLocked()
    {
        foreach (var entry in _entries.Values)
        {
            entry.Wake();
        }
    }

    private LeafEntry Enter(LeafKey key)
    {
        lock (_gate)
        {
            if (!_entries.TryGetValue(key, out var entry))
            {
                // Entries in use are never evicted. The connection limit bounds their number.
                if (
                    _entries.Count
                        >= Math.Min(
                            EntriesMax,
                            MemoryShares.OfCaches.LeafCertificates.ToBytes(MemoryBytes) / BytesPerEntry
                        )
                    && _entries.MinBy(static it => (it.Value.Users, it.Value.LastUse)) is { Value.Users: 0 } oldest
                )
                {
                    _entries.Remove(oldest.Key);
                }

                _entries[key] = entry = new LeafEntry();
            }

            entry.Users++;
            return entry;
        }
    }

    private void Leave(LeafKey key, LeafEntry entry)
    {
        lock (_gate)
        {
            entry.LastUse = _time.GetTimestamp();
            if (--entry.Users == 0 && entry.Leaf is null)
            {
                _entries.Remove(key);
            }
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "could not renew a leaf certificate, the old one stays in use: service={Service} expires={Expires} error={Error}"
    )]
    private static partial void LogNotRenewed(ILogger logger, string service, GoTime expires, string error);

    [LoggerMessage(
        LogLevel.Warning,
        "a new leaf certificate is not valid according to this agent's clock. "
            + "Compare this agent's clock with the leader's clock: service={Service} begins={Begins} expires={Expires}"
    )]
    private static partial void LogClocksDiffer(ILogger logger, string service, GoTime begins, GoTime expires);
}
