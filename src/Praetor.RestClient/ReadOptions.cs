using System.Globalization;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient;

/// <summary>The options of a read request. An empty string or a zero selects the agent's default.</summary>
public sealed record ReadOptions
{
    /// <summary>The datacenter to read from.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>Whether any server may respond, even one that lags behind.</summary>
    public bool AllowStale { get; init; }

    /// <summary>Whether the leader must make sure that it still is the leader first.</summary>
    public bool RequireConsistent { get; init; }

    /// <summary>Blocks the query until the index exceeds this value. With 0, the query does not block.</summary>
    public ulong WaitIndex { get; init; }

    /// <summary>How long a blocking query waits for a change.</summary>
    public TimeSpan WaitTime { get; init; }

    /// <summary>Sorts the results by their distance from this node.</summary>
    public string Near { get; init; } = "";

    /// <summary>The metadata pairs that nodes must have.</summary>
    public IReadOnlyDictionary<string, string>? NodeMeta { get; init; }

    /// <summary>An expression that the results must match; empty for all results.</summary>
    public string Filter { get; init; } = "";

    internal void AddTo(ApiRequest request)
    {
        request
            .WithAny("dc", Datacenter)
            .WithIf(AllowStale, "stale")
            .WithIf(RequireConsistent, "consistent")
            .WithAny("near", Near)
            .WithAny("filter", Filter)
            .WithIf(WaitIndex > 0, "index", WaitIndex.ToString(CultureInfo.InvariantCulture))
            .WithIf(
                WaitTime > TimeSpan.Zero,
                "wait",
                string.Create(CultureInfo.InvariantCulture, $"{(long)Math.Ceiling(WaitTime.TotalMilliseconds)}ms")
            );
        foreach (var (name, value) in NodeMeta ?? new SortedList<string, string>())
        {
            request.With("node-meta", $"{name}:{value}");
        }
    }
}

/// <summary>The value that a read returned, with the index of its last change.</summary>
/// <param name="Value">What was read.</param>
/// <param name="Index">
/// The Raft index of the last change, for the next blocking query. It is 0 if the agent sends none.
/// </param>
public readonly record struct ReadResult<T>(T Value, ulong Index)
{
    /// <inheritdoc cref="Requests.ApiResponse.IsFiltered"/>
    public bool IsFiltered { get; init; }
}
