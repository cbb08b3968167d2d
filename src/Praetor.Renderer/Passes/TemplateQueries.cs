using Praetor.Renderer.Queries;
using Praetor.Renderer.Sharing;
using Praetor.Templates.Values;

namespace Praetor.Renderer.Passes;

/// <summary>
/// Gives one template's functions their answers, and notes which queries an execution uses and which it lacks. Pure.
/// </summary>
internal sealed class TemplateQueries(QueryTable table)
{
    private readonly HashSet<string> _awaited = new(StringComparer.Ordinal);
    private HashSet<LiveQuery> _used = [];
    private HashSet<LiveQuery> _usedWithoutError = [];

    /// <summary>
    /// Makes the query of the <see cref="SharedResponses"/> that another process publishes; null if this process asks
    /// everything itself.
    /// </summary>
    public Func<Query>? SharedSource { get; set; }

    /// <summary>
    /// What the last execution used. After an error also what the last one without an error used, so that new data is
    /// tried.
    /// </summary>
    public IEnumerable<LiveQuery> Used => _used.Union(_usedWithoutError);

    /// <summary>The names of the queries without whose answers the last execution's output is incomplete.</summary>
    public IReadOnlyCollection<string> Awaited => _awaited;

    /// <summary>
    /// Those of them that have an answer which is not enough, such as an empty one for <c>safeLs</c>.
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

    /// <summary>Lets go of all queries, because the template is not executed again.</summary>
    public void Release()
    {
        BeginExecution();
        EndExecution();
    }

    /// <summary>The query's value; null if it has no answer yet, and the function returns a placeholder.</summary>
    public object? Fetch(Query query)
    {
        if (query.IsShared && SharedSource is { } source)
        {
            if (Use(source()) is not SharedResponses shared)
            {
                WaitFor(query);
                return null;
            }

            // The other process does not ask it if its template takes another branch, as with another environment.
            if (shared.TryGet(query, out var value))
            {
                return value;
            }
        }

        return Use(query);
    }

    /// <summary>The same for a query whose value is a list of that type; the placeholder is an empty one.</summary>
    public GoList FetchList(Query query, GoType type) => Fetch(query) as GoList ?? new GoList(type, []);

    /// <summary>
    /// Like <see cref="Fetch"/>, for a query that must not start with placeholders in its arguments: it starts only in
    /// an execution that has had all answers so far.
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

    /// <summary>Makes the output incomplete, although the query has an answer.</summary>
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
