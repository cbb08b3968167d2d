namespace Praetor.Client;

/// <summary>
/// One attempt to hold a claim, with a session of its own that is renewed from its creation to the disposal.
/// </summary>
internal sealed class SessionLease(PraetorClient client, ApiTransport transport, IClaim claim, LockOptions options)
    : Lease
{
    // The holder has a source of its own: an exception of its callbacks would end the process on the timer's thread.
    // Neither is disposed, so that Lost stays usable; cancelling frees the timer.
    private readonly CancellationTokenSource _ended = new(Timeout.InfiniteTimeSpan, transport.Time);
    private readonly CancellationTokenSource _lost = new();
    private readonly ConnectionReservation _connection = new();
    private Task _renewing = Task.CompletedTask;
    private Task _watching = Task.CompletedTask;
    private volatile string _lossReason =
        "Its session could not be renewed in time. Check the agent and the ACL token.";
    private bool _mayHaveWritten;
    private int _disposals;
    private long _renewed;
    private ulong _fencingIndex;
    private string _sessionId = "";

    public override bool IsHeld
    {
        get
        {
            if (transport.Time.GetElapsedTime(Volatile.Read(ref _renewed)) >= options.SessionTtl)
            {
                // The timer is late. Ending the lease here keeps a later renewal from reviving it.
                _ended.Cancel();
            }

            return !_ended.IsCancellationRequested;
        }
    }

    public override CancellationToken Lost => _lost.Token;

    public override ulong FencingIndex => _fencingIndex;

    public override string SessionId => _sessionId;

    private QueryOptions Watch =>
        new()
        {
            Consistency = Consistency.Consistent,
            WaitTime = TimeSpan.FromSeconds(15),
            Reservation = _connection,
        };

    /// <summary>
    /// Returns this lease if it holds the claim. If it waits, null means that the session has expired in the meantime.
    /// Otherwise, null means that others hold the claim.
    /// </summary>
    public async Task<Lease?> TryAcquireAsync(bool waits, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(options.SessionTtl, TimeSpan.Zero);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(_ended.Token, cancellationToken);
        try
        {
            return await ContendAsync(waits, ended.Token).ConfigureAwait(false) ? this : null;
        }
        catch (OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return waits
                ? null
                : throw new PraetorUnreachableException(
                    $"The session expired before the lock {claim.Key} was acquired. Check the agent, and try again."
                );
        }
        finally
        {
            if (FencingIndex == 0)
            {
                await DisposeAsync().ConfigureAwait(false);
            }
        }
    }

    public override async ValueTask DisposeAsync()
    {
        if (Interlocked.Increment(ref _disposals) > 1)
        {
            return;
        }

        _ended.Cancel();
        await Task.WhenAll(_renewing, _watching).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _connection.Dispose();

        if (SessionId is not "")
        {
            await new SessionRelease(client, transport.Time, SessionId, _mayHaveWritten ? claim : null)
                .StartAsync()
                .ConfigureAwait(false);
        }
    }

    private async Task<bool> ContendAsync(bool waits, CancellationToken cancellationToken)
    {
        var (index, conflicts) = (0UL, 0);
        while (true)
        {
            var found = await claim.ReadAsync(client, Watch.After(index), cancellationToken).ConfigureAwait(false);
            var isFree = claim.IsFree(found.Value);
            // An attempt that does not wait needs no session if it cannot win, and so it writes nothing.
            if (SessionId is "" && (isFree || waits))
            {
                await CreateSessionAsync(cancellationToken).ConfigureAwait(false);
            }

            if (isFree && await TryApplyAsync(found.Value, cancellationToken).ConfigureAwait(false))
            {
                return true;
            }

            if (!waits)
            {
                return false;
            }

            index = Math.Max(found.Index, 1);
            conflicts = isFree || claim.IsDelayed ? conflicts + 1 : 0;
            if (conflicts > 0)
            {
                // Another contender was faster, or the lock delay is running. The end of that delay wakes no query.
                index = 0;
                await Backoff.WaitAsync(conflicts, transport.Time, cancellationToken).ConfigureAwait(false);
            }
        }
    }

    private async Task CreateSessionAsync(CancellationToken cancellationToken)
    {
        var session = new SessionDefinition
        {
            Name = $"{AppDomain.CurrentDomain.FriendlyName} on {Environment.MachineName}",
            Ttl = options.SessionTtl,
            LockDelay = options.LockDelay,
            Behavior = claim.Behavior,
            // A check could end the session before its TTL, while this process is cut off and cannot learn of it.
            NodeChecks = [],
        };
        var sent = transport.Time.GetTimestamp();
        // This request also opens the connection that the renewals will use.
        var created = await client
            .Sessions.CreateAsync(session, new() { IsRenewal = true }, cancellationToken)
            .ConfigureAwait(false);
        _sessionId = created.Id;
        Extend(sent);
        _renewing = RenewAsync();
    }

    /// <summary>
    /// Counts from when the request was sent, so that the lease ends here before it can on the servers.
    /// </summary>
    private void Extend(long sent)
    {
        Volatile.Write(ref _renewed, sent);
        var left = options.SessionTtl - transport.Time.GetElapsedTime(sent);
        _ended.CancelAfter(left > TimeSpan.Zero ? left : TimeSpan.Zero);
    }

    private async Task RenewAsync()
    {
        var pause = options.SessionTtl / 3;
        while (true)
        {
            await Task.Delay(pause, transport.Time, _ended.Token).ConfigureAwait(false);
            var sent = transport.Time.GetTimestamp();
            try
            {
                if (!await TryConfirmAsync().ConfigureAwait(false))
                {
                    EndAsTakenAway();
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
        // The timeout leaves time to try another agent.
        var query = new QueryOptions
        {
            Consistency = Consistency.Consistent,
            Timeout = options.SessionTtl / 3,
            IsRenewal = true,
        };
        var renewal = new RequestOptions { Timeout = query.Timeout, IsRenewal = true };
        var isAlive = await client.Sessions.TryRenewAsync(SessionId, renewal, _ended.Token).ConfigureAwait(false);
        if (!isAlive || FencingIndex == 0)
        {
            return isAlive;
        }

        var found = await claim.ReadAsync(client, query, _ended.Token).ConfigureAwait(false);
        return claim.IsHeld(found.Value, SessionId);
    }

    private async Task<bool> TryApplyAsync(IReadOnlyList<KeyValueEntry> entries, CancellationToken cancellationToken)
    {
        // If the response is lost, the transaction may have been applied.
        _mayHaveWritten = true;
        try
        {
            var written = await client
                .TransactAsync(claim.Acquire(entries, SessionId), null, cancellationToken)
                .ConfigureAwait(false);
            _fencingIndex = written.Keys is [.., { ModifyIndex: > 0 } last]
                ? last.ModifyIndex
                : throw new PraetorUnreachableException("The agent's response has no index.");
        }
        catch (PraetorConflictException)
        {
            _mayHaveWritten = false;
            return false;
        }

        transport.Metrics.CountAcquired();
        _ended.Token.Register(OnEnded);
        _watching = WatchAsync();
        return true;
    }

    // This does not wait for the end of the watch, whose request may be slow to unwind.
    private void OnEnded()
    {
        var wasLost = Volatile.Read(ref _disposals) == 0;
        _ = _lost.CancelAsync();
        transport.Metrics.CountEnded(wasLost);
        if (wasLost)
        {
            transport.Logger.LogLost(claim.Key, _lossReason);
        }
    }

    private async Task WatchAsync()
    {
        try
        {
            var watch = client.WatchAsync(
                claim.ReadAsync,
                new() { Query = Watch, ShouldRetry = _ => true },
                _ended.Token
            );
            await foreach (var found in watch.ConfigureAwait(false))
            {
                if (!claim.IsHeld(found.Value, SessionId))
                {
                    EndAsTakenAway();
                    return;
                }
            }
        }
        finally
        {
            _ended.Cancel();
            _lost.Cancel();
            _connection.Dispose();
        }
    }

    private void EndAsTakenAway()
    {
        _lossReason = "Its session was invalidated, or its key was changed or deleted.";
        _ended.Cancel();
    }
}
