using System.Diagnostics;

namespace Praetor.Client;

/// <summary>
/// One attempt to hold a claim, with a session of its own that is renewed from its creation to the disposal.
/// </summary>
internal sealed class Lease(IPraetorClient client, IClaim claim, LockOptions options) : ILease
{
    // A release must not hold up a shutdown. If it fails, the session expires.
    private static readonly RequestOptions Brief = new() { Timeout = TimeSpan.FromSeconds(5) };
    private static readonly QueryOptions Consistent = new()
    {
        Consistency = Consistency.Consistent,
        WaitTime = TimeSpan.FromSeconds(15),
    };

    // The holder has a source of its own: an exception of its callbacks would end the process on the timer's thread.
    // Neither is disposed, so that Lost stays usable; cancelling frees the timer.
    private readonly CancellationTokenSource _ended = new();
    private readonly CancellationTokenSource _lost = new();
    private Task _renewing = Task.CompletedTask;
    private Task _watching = Task.CompletedTask;
    private int _disposals;

    public CancellationToken Lost => _lost.Token;

    public ulong FencingIndex { get; private set; }

    public string SessionId { get; private set; } = "";

    /// <summary>
    /// Returns null if the session has ended meanwhile or, unless it waits, if others hold the claim.
    /// </summary>
    public static async Task<ILease?> TryAcquireAsync(
        IPraetorClient client,
        IClaim claim,
        LockOptions? options,
        bool waits,
        CancellationToken cancellationToken
    )
    {
        var lease = new Lease(client, claim, options ?? new());
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(lease._ended.Token, cancellationToken);
        try
        {
            await lease.CreateSessionAsync(ended.Token).ConfigureAwait(false);
            return await lease.ContendAsync(waits, ended.Token).ConfigureAwait(false) ? lease : null;
        }
        catch (OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return null;
        }
        finally
        {
            if (lease.FencingIndex == 0)
            {
                await lease.DisposeAsync().ConfigureAwait(false);
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Increment(ref _disposals) > 1 || SessionId is "")
        {
            return;
        }

        _ended.Cancel();
        await Task.WhenAll(_renewing, _watching).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        // Before the session ends, which would start the lock delay. Also after an acquisition whose answer was lost.
        Task release = client.KeyValue.TransactAsync([claim.Release(SessionId)], Brief);
        await release.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await client.Sessions.DestroyAsync(SessionId, Brief).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task CreateSessionAsync(CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(options.SessionTtl, TimeSpan.Zero);
        var session = new SessionDefinition
        {
            Name = $"{AppDomain.CurrentDomain.FriendlyName} on {Environment.MachineName}",
            Ttl = options.SessionTtl,
            LockDelay = options.LockDelay,
            Behavior = claim.Behavior,
            // A check could end the session before its TTL, while this process is cut off and cannot learn of it.
            NodeChecks = [],
        };
        var sent = Stopwatch.GetTimestamp();
        SessionId = await client.Sessions.CreateAsync(session, null, cancellationToken).ConfigureAwait(false);
        Extend(sent);
        _renewing = RenewAsync();
    }

    /// <summary>
    /// Counts from when the request was sent, so that the lease ends here before it can on the servers.
    /// </summary>
    private void Extend(long sent)
    {
        var left = options.SessionTtl - Stopwatch.GetElapsedTime(sent);
        _ended.CancelAfter(left > TimeSpan.Zero ? left : TimeSpan.Zero);
    }

    private async Task RenewAsync()
    {
        var pause = options.SessionTtl / 3;
        while (true)
        {
            await Task.Delay(pause, _ended.Token).ConfigureAwait(false);
            var sent = Stopwatch.GetTimestamp();
            try
            {
                if (!await TryConfirmAsync().ConfigureAwait(false))
                {
                    _ended.Cancel();
                    return;
                }

                Extend(sent);
                pause = options.SessionTtl / 3;
            }
            catch (PraetorException)
            {
                // The TTL decides when to give up.
                pause = options.SessionTtl / 15;
            }
        }
    }

    /// <summary>
    /// Also reads the claim, so that safety does not rest on the watch, which may wait at an agent that hangs.
    /// </summary>
    private async Task<bool> TryConfirmAsync()
    {
        // Leaves time to ask another agent.
        var timeout = options.SessionTtl / 3;
        var isAlive = await client
            .Sessions.TryRenewAsync(SessionId, new() { Timeout = timeout }, _ended.Token)
            .ConfigureAwait(false);
        if (!isAlive || FencingIndex == 0)
        {
            return isAlive;
        }

        var query = new QueryOptions { Consistency = Consistency.Consistent, Timeout = timeout };
        var found = await claim.ReadAsync(client, query, _ended.Token).ConfigureAwait(false);
        return claim.IsHeld(found.Value, SessionId);
    }

    private async Task<bool> ContendAsync(bool waits, CancellationToken cancellationToken)
    {
        var (index, conflicts) = (0UL, 0);
        while (true)
        {
            var found = await claim.ReadAsync(client, Consistent.After(index), cancellationToken).ConfigureAwait(false);
            index = Math.Max(found.Index, 1);
            var operations = claim.Acquire(found.Value, SessionId);
            if (operations is not null && await TryApplyAsync(operations, cancellationToken).ConfigureAwait(false))
            {
                return true;
            }

            if (!waits)
            {
                return false;
            }

            conflicts = operations is null ? 0 : conflicts + 1;
            if (operations is not null)
            {
                // Another contender was faster, or the lock delay runs, whose end wakes no query.
                index = 0;
                await Backoff.WaitAsync(conflicts, cancellationToken).ConfigureAwait(false);
            }
        }
    }

    private async Task<bool> TryApplyAsync(KeyValueOperation[] operations, CancellationToken cancellationToken)
    {
        try
        {
            var written = await client
                .KeyValue.TransactAsync(operations, null, cancellationToken)
                .ConfigureAwait(false);
            FencingIndex = written is [.., { ModifyIndex: > 0 } last]
                ? last.ModifyIndex
                : throw new PraetorUnreachableException("The agent's answer has no index.");
            // Not only at the end of the watch, whose call may be slow to unwind.
            _ended.Token.Register(() => _ = _lost.CancelAsync());
            _watching = WatchAsync();
            return true;
        }
        catch (PraetorConflictException)
        {
            return false;
        }
    }

    private async Task WatchAsync()
    {
        try
        {
            var watch = client.WatchAsync(
                claim.ReadAsync,
                new() { Query = Consistent, ShouldRetry = _ => true },
                _ended.Token
            );
            await foreach (var found in watch.ConfigureAwait(false))
            {
                if (!claim.IsHeld(found.Value, SessionId))
                {
                    return;
                }
            }
        }
        finally
        {
            _ended.Cancel();
            _lost.Cancel();
        }
    }
}
