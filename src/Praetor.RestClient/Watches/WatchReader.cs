using System.Runtime.CompilerServices;
using Praetor.Model.Json;
using Praetor.Model.Rpc;
using Praetor.Model.Watches;

namespace Praetor.RestClient.Watches;

/// <summary>Reads the data of a watch, either once or after each change. This class is not thread-safe.</summary>
/// <param name="client">The agent.</param>
/// <param name="query">What is read.</param>
/// <param name="options">The read options. Their index and filter are not used.</param>
/// <param name="time">For the pause after a read that failed.</param>
/// <param name="failed">Gets the error text of each read that failed while waiting for a change.</param>
public sealed class WatchReader(
    ApiClient client,
    WatchQuery query,
    ReadOptions options,
    TimeProvider time,
    Action<string> failed
)
{
    // Consul's client waits this long after a read that failed.
    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(5);

    // The last event that was read; empty before the first.
    private string _lastEvent = "";

    /// <summary>Reads the present state. If the cluster has no leader, it waits for one.</summary>
    /// <exception cref="ApiException">The agent is unreachable, or returns another error.</exception>
    public async Task<WatchedData> ReadAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await ReadAsync(null, cancellationToken);
            }
            catch (ApiException failure)
                when (failure.Message.Contains(WellKnownErrors.NoLeader, StringComparison.Ordinal)
                    || failure.Message.Contains(WellKnownErrors.NoServers, StringComparison.Ordinal)
                )
            {
                await ReportAndPauseAsync(failure, cancellationToken);
            }
        }
    }

    /// <summary>Yields the current state and then each change, until cancelled. Failed reads are retried.</summary>
    /// <param name="first">The initial state, or null to read it.</param>
    public async IAsyncEnumerable<WatchChange> ChangesAsync(
        WatchedData? first,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var data = first ?? await NextAsync(null, cancellationToken);
        byte[]? last = null;
        while (true)
        {
            var json = data.Encode(GoJson.Compact);
            // The index also moves when something else changes.
            if (last is null || !json.AsSpan().SequenceEqual(last))
            {
                yield return new WatchChange(json, data.Index);
                last = json;
            }

            data = await NextAsync(data, cancellationToken);
        }
    }

    /// <summary>Waits until the data is newer than the known data.</summary>
    /// <param name="known">What was read last; null reads the present state.</param>
    private async Task<WatchedData> NextAsync(WatchedData? known, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                var next = await ReadAsync(known, cancellationToken);
                if (known is null || IsNewer(next, known))
                {
                    return next;
                }

                // After a timeout, the index is unchanged. A lower index means that an older state was restored, so the
                // next read does not block.
                known = next.Index < known.Index ? null : known;
            }
            catch (ApiException failure)
            {
                await ReportAndPauseAsync(failure, cancellationToken);
                // As in Consul, the next read does not block, because the servers may have returned with a lower index.
                // An event watch keeps its index, or its handler would run without a new event.
                known = query.Type == "event" ? known : null;
            }
        }
    }

    private Task ReportAndPauseAsync(ApiException failure, CancellationToken cancellationToken)
    {
        failed($"{failure.Message}, retry in {RetryAfter.TotalSeconds:0}s");
        return Task.Delay(RetryAfter, time, cancellationToken);
    }

    private bool IsNewer(WatchedData next, WatchedData known) =>
        query.Type switch
        {
            // The index changes with each event, but is not monotonic.
            "event" => next.Index != known.Index,
            "agent_service" => next.Hash != known.Hash,
            _ => next.Index > known.Index,
        };

    private Task<WatchedData> ReadAsync(WatchedData? known, CancellationToken cancellationToken)
    {
        var reading = options with { WaitIndex = known?.Index ?? 0, Filter = query.Filter };
        return query.Type switch
        {
            "key" => WatchedData.KeyAsync(client, query.Key, reading, cancellationToken),
            "keyprefix" => WatchedData.KeyPrefixAsync(client, query.Prefix, reading, cancellationToken),
            "services" => WatchedData.ServicesAsync(client, reading, cancellationToken),
            "nodes" => WatchedData.NodesAsync(client, reading, cancellationToken),
            "service" => WatchedData.ServiceAsync(client, query, reading, cancellationToken),
            "checks" => WatchedData.ChecksAsync(client, query.Service, query.State, reading, cancellationToken),
            "connect_roots" => WatchedData.RootsAsync(client, reading, cancellationToken),
            "connect_leaf" => WatchedData.LeafAsync(client, query.Service, reading, cancellationToken),
            "event" => NewEventsAsync(reading, cancellationToken),
            "agent_service" => WatchedData.AgentServiceAsync(
                client,
                query.ServiceId,
                known?.Hash ?? "",
                cancellationToken
            ),
            var type => throw new ArgumentException($"no watch reads {type}"),
        };
    }

    /// <summary>Returns the events since the last read. The first read returns all events that the agent has.</summary>
    private async Task<WatchedData> NewEventsAsync(ReadOptions reading, CancellationToken cancellationToken)
    {
        var (events, index) = await client.Events.ListAsync(query.Name, reading, cancellationToken);
        var last = events.ToList().FindLastIndex(it => it.ID == _lastEvent);
        _lastEvent = events.Count > 0 ? events[^1].ID : _lastEvent;
        return WatchedData.Events([.. events.Skip(last + 1)], index);
    }
}

/// <summary>A state of the watched data that the handler has not received yet.</summary>
/// <param name="Json">The state, in one line, in the form of Consul's Go client.</param>
/// <param name="Index">Its Raft index; 0 where there is none.</param>
public sealed record WatchChange(byte[] Json, ulong Index);
