using System.Runtime.CompilerServices;
using Praetor.Model.Json;
using Praetor.Model.Watches;

namespace Praetor.RestClient.Watches;

/// <summary>Reads the data of a watch, either once or after each change. This class is not thread-safe.</summary>
/// <param name="client">The agent.</param>
/// <param name="query">What is read.</param>
/// <param name="options">How it is read. Its index and filter are not used.</param>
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

    /// <summary>Reads the present state.</summary>
    /// <exception cref="ApiException">The agent refuses, or cannot be asked.</exception>
    public Task<WatchedData> ReadAsync(CancellationToken cancellationToken) => ReadAsync(null, cancellationToken);

    /// <summary>The state, and then each change of it, until cancelled. Reads that fail are repeated.</summary>
    /// <param name="first">What was read already; null reads it.</param>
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

    /// <summary>Waits for something newer.</summary>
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

                // The same after a timeout. If the index went back, because an older state was restored, it is read
                // again without one.
                known = next.Index < known.Index ? null : known;
            }
            catch (ApiException failure)
            {
                failed($"{failure.Message}, retry in {RetryAfter.TotalSeconds:0}s");
                await Task.Delay(RetryAfter, time, cancellationToken);
            }
        }
    }

    private bool IsNewer(WatchedData next, WatchedData known) =>
        query.Type switch
        {
            // The index of events changes with each, and does not grow.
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

    /// <summary>The events that came after the last one that was read; all that the agent remembers at first.</summary>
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
