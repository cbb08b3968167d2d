using System.Collections.Concurrent;
using System.Diagnostics;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>
/// Reads instances for all providers, and remembers them: Microsoft's resolver drops a provider after some idle
/// seconds.
/// </summary>
internal sealed class InstanceReader
{
    // The pause before a retry, and two heartbeats.
    private static readonly TimeSpan RecoveryMax = TimeSpan.FromSeconds(15);

    // One entry for each service that had instances when it was last read. They do not expire, since an outage has no
    // limit.
    private readonly ConcurrentDictionary<string, Known> _known = new(StringComparer.OrdinalIgnoreCase);

    // An agent takes 200 connections from one address, and heartbeats and locks need some. A stranger may choose the
    // unknown names.
    private readonly Budget _forKnown = new(Waits: new(64), Reads: new(8), Pause: TimeSpan.FromSeconds(1));
    private readonly Budget _forUnknown = new(Waits: new(8), Reads: new(8), Pause: TimeSpan.FromSeconds(5));

    public IReadOnlyList<ServiceEntry> LastKnown(string service) => _known.GetValueOrDefault(service)?.Instances ?? [];

    public void NoteFailure(string service) => _known.GetValueOrDefault(service)?.SinceFailure = Stopwatch.StartNew();

    public async Task<QueryResult<IReadOnlyList<ServiceEntry>>> ReadAsync(
        IPraetorClient client,
        string service,
        ulong index,
        CancellationToken cancellationToken
    )
    {
        var found = await RequestAsync(client, service, index, cancellationToken).ConfigureAwait(false);
        // An agent that returns has lost its instances or let their checks expire, so they get time to report.
        while (
            found.Value.All(it => it.Status == CheckStatus.Critical)
            && _known.GetValueOrDefault(service)?.SinceFailure?.Elapsed < RecoveryMax
        )
        {
            await Task.Delay(_forKnown.Pause, cancellationToken).ConfigureAwait(false);
            found = await RequestAsync(client, service, 0, cancellationToken).ConfigureAwait(false);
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

    /// <summary>Waits at the agent if the budget has a connection for that, and polls otherwise.</summary>
    private async Task<QueryResult<IReadOnlyList<ServiceEntry>>> RequestAsync(
        IPraetorClient client,
        string service,
        ulong index,
        CancellationToken cancellationToken
    )
    {
        var budget = _known.ContainsKey(service) ? _forKnown : _forUnknown;
        var waits = index > 0 && await budget.Waits.WaitAsync(budget.Pause, cancellationToken).ConfigureAwait(false);
        if (!waits)
        {
            await budget.Reads.WaitAsync(cancellationToken).ConfigureAwait(false);
        }

        try
        {
            // Stale, as in DNS, so that services are found without a leader. Both times are short, to leave an agent
            // that hangs.
            var query = new QueryOptions
            {
                Consistency = Consistency.Stale,
                Timeout = TimeSpan.FromSeconds(5),
                WaitTime = TimeSpan.FromSeconds(10),
                WaitIndex = waits ? index : 0,
            };
            return await client
                .Health.ListInstancesAsync(service, null, query, cancellationToken)
                .ConfigureAwait(false);
        }
        finally
        {
            (waits ? budget.Waits : budget.Reads).Release();
        }
    }

    private sealed record Budget(SemaphoreSlim Waits, SemaphoreSlim Reads, TimeSpan Pause);

    private sealed record Known(IReadOnlyList<ServiceEntry> Instances)
    {
        public Stopwatch? SinceFailure { get; set; }
    }
}
