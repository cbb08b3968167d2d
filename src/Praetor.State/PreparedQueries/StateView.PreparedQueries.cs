using Praetor.Model.PreparedQueries;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

public sealed partial class StateView
{
    /// <summary>The definition with the ID; null if it does not exist.</summary>
    public Indexed<PreparedQuery?> PreparedQuery(WatchSet? watch, string id)
    {
        var key = Keys.Create(id);
        watch?.AddKey(this, Schema.PreparedQueries.Tree, key);
        return new(PreparedQueriesIndex(), Schema.PreparedQueries.Find(_view, key));
    }

    /// <summary>All definitions, by ID.</summary>
    public Indexed<IReadOnlyList<PreparedQuery>> PreparedQueries(WatchSet? watch)
    {
        WatchIndex(watch, IndexTable.PreparedQueries);
        return new(PreparedQueriesIndex(), ToList(Schema.PreparedQueries.Prefix(_view, [])));
    }

    /// <summary>
    /// Finds the query to execute: by ID, then by name, then the template with the longest matching prefix.
    /// </summary>
    public PreparedQuery? FindPreparedQuery(string idOrName) =>
        Schema.PreparedQueries.Find(_view, Keys.Create(idOrName))
        ?? Schema.PreparedQueriesByName.Find(_view, Keys.Create(idOrName))
        ?? Schema.QueryTemplates.FindLongestPrefix(_view, Schema.NamePrefix(idOrName));

    private ulong PreparedQueriesIndex() => IndexTable.Max(_view, IndexTable.PreparedQueries);
}
