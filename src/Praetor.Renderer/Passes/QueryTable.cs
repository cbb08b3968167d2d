using Praetor.Renderer.Queries;

namespace Praetor.Renderer.Passes;

/// <summary>A query that templates use, with its latest response.</summary>
internal sealed class LiveQuery(Query query)
{
    public Query Query => query;

    public bool HasResponse { get; set; }

    public object? Value { get; set; }

    /// <summary>The raw response if deduplication needs it, and otherwise null.</summary>
    public byte[]? Body { get; set; }
}

/// <summary>
/// Holds the live queries, which any template used in its last execution. Queries with the same name are shared. Pure.
/// </summary>
internal sealed class QueryTable
{
    private readonly Dictionary<string, LiveQuery> _byName = new(StringComparer.Ordinal);
    private HashSet<LiveQuery> _started = [];

    public int Count => _byName.Count;

    /// <summary>Whether every query has had a response.</summary>
    public bool HasAllResponses => _byName.Values.All(static it => it.HasResponse);

    public bool Has(string name) => _byName.ContainsKey(name);

    /// <summary>Returns the live query with the same name, or adds the given query.</summary>
    public LiveQuery Use(Query query) =>
        _byName.GetValueOrDefault(query.Name) ?? (_byName[query.Name] = new LiveQuery(query));

    /// <summary>Returns null if the query was stopped, even if a new query has the same name.</summary>
    public LiveQuery? Find(Query query) =>
        _byName.GetValueOrDefault(query.Name) is { } live && live.Query == query ? live : null;

    /// <summary>Stores a response. Returns false if the query has already been stopped.</summary>
    public bool Accept(Query query, object? value, byte[]? body)
    {
        if (Find(query) is not { } live)
        {
            return false;
        }

        (live.HasResponse, live.Value, live.Body) = (true, value, body);
        return true;
    }

    /// <summary>
    /// Finishes a pass. Removes the unused queries with their responses, and returns the queries to start and to stop.
    /// </summary>
    public (List<Query> Started, List<Query> Stopped) Settle(IEnumerable<LiveQuery> used)
    {
        var before = _started;
        _started = [.. used];
        foreach (var unused in _byName.Values.Where(it => !_started.Contains(it)).ToList())
        {
            _byName.Remove(unused.Query.Name);
        }

        return (
            [.. _started.Except(before).Select(static it => it.Query)],
            [.. before.Except(_started).Select(static it => it.Query)]
        );
    }
}
