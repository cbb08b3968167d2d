using System.Collections.Concurrent;
using System.Net;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>
/// Reads instances for all providers. It also remembers them, because Microsoft's resolver drops a provider after some
/// idle seconds.
/// </summary>
internal sealed class InstanceReader(PraetorClient client, TimeProvider time)
{
    // The pause before a retry, and two heartbeats.
    private static readonly TimeSpan RecoveryMax = TimeSpan.FromSeconds(15);

    // An instance leaves an agent that hangs after a heartbeat interval and a few request timeouts.
    private static readonly TimeSpan MoveMax = TimeSpan.FromSeconds(30);

    // A cluster gets the change stream only through an upgrade.
    private static readonly TimeSpan UnsupportedStreamPause = TimeSpan.FromMinutes(5);

    // This time is short, so that the client soon leaves an agent that hangs.
    private static readonly TimeSpan RequestMax = TimeSpan.FromSeconds(5);

    // One entry for each service that had instances when it was last read. They do not expire, since an outage has no
    // limit.
    private readonly ConcurrentDictionary<ServiceName, Known> _known = new();

    // Locks and the application's watches need connections too. An attacker may choose the unknown names.
    private readonly Budget _forKnown = new(Waits: new(64), Reads: new(8), Pause: TimeSpan.FromSeconds(1));
    private readonly Budget _forUnknown = new(Waits: new(8), Reads: new(8), Pause: TimeSpan.FromSeconds(5));

    public TimeProvider Time => time;

    public IReadOnlyList<ServiceEntry> LastKnown(ServiceName service) =>
        _known.GetValueOrDefault(service)?.Instances ?? [];

    /// <summary>
    /// Publishes the instances until it is cancelled, and retries every failure. It uses the change stream while the
    /// service has a healthy instance. Queries handle all other cases, because only they say what ACLs have hidden.
    /// </summary>
    public async Task WatchAsync(
        ServiceName service,
        Func<QueryResult<IReadOnlyList<ServiceEntry>>, Task> publish,
        Action<PraetorException> onFailure,
        CancellationToken cancellationToken
    )
    {
        var options = new WatchOptions
        {
            ShouldRetry = failure =>
            {
                _known.GetValueOrDefault(service)?.FailedAt = time.GetTimestamp();
                onFailure(failure);
                return true;
            },
        };
        try
        {
            await FollowAsync(service, options, publish, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            _known.GetValueOrDefault(service)?.UnwatchedSince ??= time.GetTimestamp();
        }
    }

    private async Task FollowAsync(
        ServiceName service,
        WatchOptions options,
        Func<QueryResult<IReadOnlyList<ServiceEntry>>, Task> publish,
        CancellationToken cancellationToken
    )
    {
        // If the first read finds no instance, the instances may have been missing since the previous watch ended.
        var unwatchedSince = _known.GetValueOrDefault(service)?.UnwatchedSince;
        var streamEnded = time.GetTimestamp();
        var pause = service is { IsPreparedQuery: false, Peer: null } ? TimeSpan.Zero : TimeSpan.MaxValue;
        var index = 0UL;
        while (true)
        {
            var watch = client.WatchAsync(
                (_, query, token) => ReadAsync(service, query.WaitIndex, unwatchedSince, token),
                options,
                cancellationToken
            );
            await foreach (var found in watch.ConfigureAwait(false))
            {
                unwatchedSince = null;
                index = found.Index;
                await publish(found).ConfigureAwait(false);
                if (
                    HasHealthy(found.Value)
                    && time.GetElapsedTime(streamEnded) >= pause
                    && _forKnown.Waits.CurrentCount > 0
                )
                {
                    break;
                }
            }

            pause = await StreamAsync(service, index, publish, cancellationToken).ConfigureAwait(false);
            streamEnded = time.GetTimestamp();
        }
    }

    /// <summary>
    /// Returns how long to use queries before the next stream. A stream can begin with a state from before the
    /// <paramref name="index"/> of the last query. That state is not published, because removed instances would return.
    /// </summary>
    private async Task<TimeSpan> StreamAsync(
        ServiceName service,
        ulong index,
        Func<QueryResult<IReadOnlyList<ServiceEntry>>, Task> publish,
        CancellationToken cancellationToken
    )
    {
        if (!await _forKnown.Waits.WaitAsync(0, cancellationToken).ConfigureAwait(false))
        {
            return RequestMax;
        }

        var options = new StreamChangesOptions
        {
            Datacenter = service.Datacenter,
            Timeout = RequestMax,
            ShouldRetry = _ => false,
        };
        Dictionary<string, ServiceEntry> copy = [];
        try
        {
            await foreach (
                var changes in client
                    .Health.StreamChangesAsync(service.Name, options, cancellationToken)
                    .ConfigureAwait(false)
            )
            {
                changes.ApplyTo(copy);
                var instances = MovedInstances.KeepNewest(copy.Values);
                if (changes.Index < index || !HasHealthy(instances))
                {
                    break;
                }

                _known[service] = new(instances);
                await publish(new(instances, changes.Index)).ConfigureAwait(false);
            }

            return RequestMax;
        }
        catch (PraetorException failure)
        {
            // The next query reports the failure if it lasts.
            return failure.ErrorCode == PraetorErrorCode.UnknownMethod ? UnsupportedStreamPause : RequestMax;
        }
        finally
        {
            _forKnown.Waits.Release();
        }
    }

    private static bool HasHealthy(IReadOnlyList<ServiceEntry> instances) =>
        instances.Any(it => it.Status != CheckStatus.Critical);

    private async Task<QueryResult<IReadOnlyList<ServiceEntry>>> ReadAsync(
        ServiceName service,
        ulong index,
        long? unwatchedSince,
        CancellationToken cancellationToken
    )
    {
        var found = await ReadCurrentAsync(service, index, cancellationToken).ConfigureAwait(false);
        while (!HasHealthy(found.Value) && MayRecover(service, found.Value, unwatchedSince))
        {
            await Task.Delay(_forKnown.Pause, time, cancellationToken).ConfigureAwait(false);
            found = await ReadCurrentAsync(service, 0, cancellationToken).ConfigureAwait(false);
        }

        if (found.Value.Count > 0)
        {
            _known[service] = new(found.Value);
        }
        else
        {
            _known.TryRemove(service, out _);
        }

        return found;
    }

    private bool MayRecover(ServiceName service, IReadOnlyList<ServiceEntry> found, long? unwatchedSince)
    {
        if (_known.GetValueOrDefault(service) is not { } known)
        {
            return false;
        }

        var since = known.MissingSince ??= unwatchedSince ?? time.GetTimestamp();

        // An agent that returns has lost its instances or let their checks expire, so they get time to report.
        var hasAgentReturned = known.FailedAt is { } failed && time.GetElapsedTime(failed) < RecoveryMax;
        return hasAgentReturned
            || (MovedInstances.MayBeMoving(known.Instances, found) && time.GetElapsedTime(since) < MoveMax);
    }

    private async Task<QueryResult<IReadOnlyList<ServiceEntry>>> ReadCurrentAsync(
        ServiceName service,
        ulong index,
        CancellationToken cancellationToken
    )
    {
        var found = await WaitOrPollAsync(service, index, cancellationToken).ConfigureAwait(false);
        if (index > 0 && found.Index == index && found is { KnownLeader: false, IsOutdated: false })
        {
            // The streaming backend does not say whether nothing has changed or its server is isolated. A plain read does.
            found = await WaitOrPollAsync(service, 0, cancellationToken).ConfigureAwait(false);
        }

        // The client has already tried its other addresses. Outdated instances are still better than none.
        return found.IsOutdated && HasHealthy(LastKnown(service))
            ? throw new PraetorNoLeaderException("No agent reaches a server that has contact with a leader.")
            : found.WithValue<IReadOnlyList<ServiceEntry>>(MovedInstances.KeepNewest(found.Value));
    }

    /// <summary>Sends a blocking query if there is a connection for it, and polls otherwise.</summary>
    private async Task<QueryResult<IReadOnlyList<ServiceEntry>>> WaitOrPollAsync(
        ServiceName service,
        ulong index,
        CancellationToken cancellationToken
    )
    {
        var budget = _known.ContainsKey(service) ? _forKnown : _forUnknown;
        if (
            index > 0
            && !service.IsPreparedQuery
            && await budget.Waits.WaitAsync(0, cancellationToken).ConfigureAwait(false)
        )
        {
            try
            {
                return await ListAsync(service, index, cancellationToken).ConfigureAwait(false);
            }
            catch (PraetorConnectionLimitException)
            {
                // Locks and watches have taken the connections. Polling needs none of its own.
            }
            finally
            {
                budget.Waits.Release();
            }
        }

        await Task.Delay(index > 0 ? budget.Pause : TimeSpan.Zero, time, cancellationToken).ConfigureAwait(false);
        await budget.Reads.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            return service.IsPreparedQuery
                ? await ExecuteAsync(service, index + 1, cancellationToken).ConfigureAwait(false)
                : await ListAsync(service, 0, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            budget.Reads.Release();
        }
    }

    private Task<QueryResult<IReadOnlyList<ServiceEntry>>> ListAsync(
        ServiceName service,
        ulong index,
        CancellationToken cancellationToken
    ) =>
        client.Health.ListInstancesAsync(
            service.Name,
            new(QueryFor(service))
            {
                Peer = service.Peer,
                WaitIndex = index,
                WaitTime = 2 * RequestMax,
            },
            cancellationToken
        );

    private async Task<QueryResult<IReadOnlyList<ServiceEntry>>> ExecuteAsync(
        ServiceName query,
        ulong index,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var execution = client.PreparedQueries.ExecuteAsync(query.Name, new(QueryFor(query)), cancellationToken);
            var result = await execution.ConfigureAwait(false);
            return new(result.Value.Nodes, index) { IsOutdated = result.IsOutdated };
        }
        catch (PraetorException missing) when (missing.StatusCode == HttpStatusCode.NotFound)
        {
            return new([], index);
        }
    }

    // The read is stale, as in DNS, so that services are found without a leader.
    private static QueryOptions QueryFor(ServiceName service) =>
        new()
        {
            Datacenter = service.Datacenter,
            Consistency = Consistency.Stale,
            Timeout = RequestMax,
        };

    private sealed record Budget(SemaphoreSlim Waits, SemaphoreSlim Reads, TimeSpan Pause);

    private sealed record Known(IReadOnlyList<ServiceEntry> Instances)
    {
        public long? FailedAt { get; set; }

        /// <summary>When a provider that had followed these instances was dropped.</summary>
        public long? UnwatchedSince { get; set; }

        /// <summary>The start of <see cref="MoveMax"/>. It is stored here, because it must outlast a provider.</summary>
        public long? MissingSince { get; set; }
    }
}
