using Praetor.Renderer.Queries;
using Praetor.Renderer.Sharing;
using Praetor.Templates.Values;

namespace Praetor.Renderer.Passes;

/// <summary>
/// Provides query results to one template's functions, and tracks which queries an execution uses and waits for. Pure.
/// </summary>
internal sealed class TemplateQueries(QueryTable table)
{
    private readonly HashSet<string> _awaited = new(StringComparer.Ordinal);
    private HashSet<LiveQuery> _used = [];
    private HashSet<LiveQuery> _usedWithoutError = [];

    /// <summary>
    /// Creates the query for the <see cref="SharedResponses"/> that another process publishes. Null if this process
    /// runs all queries itself.
    /// </summary>
    public Func<Query>? SharedSource { get; set; }

    /// <summary>
    /// The queries of the last execution. After an error it also has those of the last successful execution, so that
    /// new data triggers a retry.
    /// </summary>
    public IEnumerable<LiveQuery> Used => _used.Union(_usedWithoutError);

    /// <summary>The names of the queries that the last execution still needs for a complete output.</summary>
    public IReadOnlyCollection<string> Awaited => _awaited;

    /// <summary>
    /// The awaited queries whose response is not sufficient, such as an empty list for <c>safeLs</c>.
    /// </summary>
    public IEnumerable<Query> AwaitedAgain =>
        _used.Where(it => it.HasResponse && _awaited.Contains(it.Query.Name)).Select(static it => it.Query);

    public void BeginExecution()
    {
        _used = [];
        _awaited.Clear();
    }

    /// <summary>Called after an execution without an error.</summary>
    public void EndExecution() => _usedWithoutError = _used;

    /// <summary>Releases all queries of a template that will not be executed again.</summary>
    public void Release()
    {
        BeginExecution();
        EndExecution();
    }

    /// <summary>
    /// Returns the query's value. If there is no response yet, it returns null and the function uses a placeholder.
    /// </summary>
    public object? Fetch(Query query)
    {
        if (query.IsShared && SharedSource is { } source)
        {
            if (Use(source()) is not SharedResponses shared)
            {
                WaitFor(query);
                return null;
            }

            // The other process may lack this query if its template takes another branch, for example because its
            // environment differs.
            if (shared.TryGet(query, out var value))
            {
                return value;
            }
        }

        return Use(query);
    }

    /// <summary>Like <c>Fetch</c>, for a list. The placeholder is an empty list of the given type.</summary>
    public GoList FetchList(Query query, GoType type) => Fetch(query) as GoList ?? new GoList(type, []);

    /// <summary>
    /// Like <see cref="Fetch"/>, for a query that must not start with placeholders in its arguments. The query starts
    /// only if all earlier queries of the execution had responses.
    /// </summary>
    public object? FetchWithFinalArguments(Query query)
    {
        if (_awaited.Count == 0 || table.Has(query.Name))
        {
            return Fetch(query);
        }

        WaitFor(query);
        return null;
    }

    /// <summary>Marks the output as incomplete, even if the query has a response.</summary>
    public void WaitFor(Query query) => _awaited.Add(query.Name);

    private object? Use(Query query)
    {
        var live = table.Use(query);
        _used.Add(live);
        if (!live.HasResponse)
        {
            WaitFor(query);
        }

        return live.Value;
    }
}
