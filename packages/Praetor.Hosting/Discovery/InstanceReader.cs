using System.Collections.Concurrent;
using System.Net;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>
/// Reads instances for all providers. It also remembers them, because Microsoft's resolver drops a provider after some
/// idle seconds.
/// </summary>
internal sealed class InstanceReader(IPraetorClient client, TimeProvider time)
{
    // The pause before a retry, and two heartbeats.
    private static readonly TimeSpan RecoveryMax = TimeSpan.FromSeconds(15);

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

    /// <summary>Yields the instances until it is cancelled. It retries every failure.</summary>
    public IAsyncEnumerable<QueryResult<IReadOnlyList<ServiceEntry>>> WatchAsync(
        ServiceName service,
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
        return client.WatchAsync(
            (_, query, token) => ReadAsync(service, query.WaitIndex, token),
            options,
            cancellationToken
        );
    }

    private async Task<QueryResult<IReadOnlyList<ServiceEntry>>> ReadAsync(
        ServiceName service,
        ulong index,
        CancellationToken cancellationToken
    )
    {
        var found = await WaitOrPollAsync(service, index, cancellationToken).ConfigureAwait(false);
        // An agent that returns has lost its instances or let their checks expire, so they get time to report.
        while (
            found.Value.All(it => it.Status == CheckStatus.Critical)
            && _known.GetValueOrDefault(service)?.FailedAt is { } failed
            && time.GetElapsedTime(failed) < RecoveryMax
        )
        {
            await Task.Delay(_forKnown.Pause, time, cancellationToken).ConfigureAwait(false);
            found = await WaitOrPollAsync(service, 0, cancellationToken).ConfigureAwait(false);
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
                ? new(await ExecuteAsync(service, cancellationToken).ConfigureAwait(false), index + 1)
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
    ) => client.Health.ListInstancesAsync(service.Name, null, QueryFor(service, index), cancellationToken);

    private async Task<IReadOnlyList<ServiceEntry>> ExecuteAsync(ServiceName query, CancellationToken cancellationToken)
    {
        try
        {
            var execution = client.PreparedQueries.ExecuteAsync(query.Name, QueryFor(query, 0), cancellationToken);
            return (await execution.ConfigureAwait(false)).Nodes;
        }
        catch (PraetorException missing) when (missing.StatusCode == HttpStatusCode.NotFound)
        {
            return [];
        }
    }

    // The read is stale, as in DNS, so that services are found without a leader.
    private static QueryOptions QueryFor(ServiceName service, ulong index) =>
        new()
        {
            Datacenter = service.Datacenter,
            Consistency = Consistency.Stale,
            Timeout = RequestMax,
            WaitTime = 2 * RequestMax,
            WaitIndex = index,
        };

    private sealed record Budget(SemaphoreSlim Waits, SemaphoreSlim Reads, TimeSpan Pause);

    private sealed record Known(IReadOnlyList<ServiceEntry> Instances)
    {
        public long? FailedAt { get; set; }
    }
}
