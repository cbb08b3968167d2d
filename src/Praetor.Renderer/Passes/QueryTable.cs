using Praetor.Renderer.Queries;

namespace Praetor.Renderer.Passes;

/// <summary>A query that templates use, with its latest answer.</summary>
internal sealed class LiveQuery(Query query)
{
    public Query Query => query;

    public bool HasResponse { get; set; }

    public object? Value { get; set; }

    /// <summary>What the value was made of, if deduplication needs it; otherwise null.</summary>
    public byte[]? Body { get; set; }
}

/// <summary>
/// The queries that live: those that any template used in its last execution. Equal queries are one. Pure.
/// </summary>
internal sealed class QueryTable
{
    private readonly Dictionary<string, LiveQuery> _byName = new(StringComparer.Ordinal);
    private HashSet<LiveQuery> _started = [];

    public int Count => _byName.Count;

    /// <summary>Whether every query has had an answer.</summary>
    public bool HasAllResponses => _byName.Values.All(static it => it.HasResponse);

    public bool Has(string name) => _byName.ContainsKey(name);

    /// <summary>The live query of that name, which is the given one if there was none.</summary>
    public LiveQuery Use(Query query) =>
        _byName.GetValueOrDefault(query.Name) ?? (_byName[query.Name] = new LiveQuery(query));

    /// <summary>Null if the query was stopped, also if another of the same name lives by now.</summary>
    public LiveQuery? Find(Query query) =>
        _byName.GetValueOrDefault(query.Name) is { } live && live.Query == query ? live : null;

    /// <summary>Stores an answer; false if it is the late one of a query that was stopped.</summary>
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
    /// Ends a pass: forgets the queries that are not used, with their answers, and says which to start and which to
    /// stop.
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
