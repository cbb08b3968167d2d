using Praetor.Foundation.Text;
using Praetor.Model.PreparedQueries;
using Praetor.State.PreparedQueries;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>
    /// Writes a prepared query. Its name must be unique, and its template must compile. If it names a session, the
    /// session must exist, and destroying the session deletes the query.
    /// </summary>
    public WriteOutcome SetPreparedQuery(PreparedQuery query)
    {
        if (query.ID.Length == 0)
        {
            return WriteOutcome.Rejected("Missing Query ID");
        }

        if (ValidateName(query) is { } taken)
        {
            return WriteOutcome.Rejected(taken);
        }

        if (query.Session.Length > 0 && Schema.Sessions.Find(_store, Keys.Create(query.Session)) is null)
        {
            return WriteOutcome.Rejected($"invalid session \"{query.Session}\"");
        }

        if (query.Template.Type.Length > 0 && ValidateTemplate(query) is { } fault)
        {
            return WriteOutcome.Rejected($"failed compiling template: {fault}");
        }

        var present = Schema.PreparedQueries.Find(_store, Keys.Create(query.ID));
        Schema.PreparedQueries.Put(
            _store,
            query with
            {
                CreateIndex = present?.CreateIndex ?? Index,
                ModifyIndex = Index,
            }
        );
        IndexTable.Set(_store, IndexTable.PreparedQueries, Index);
        return WriteOutcome.Done;
    }

    /// <summary>Deletes a prepared query, if it exists.</summary>
    public void DeletePreparedQuery(string id) =>
        RemoveRecord(Schema.PreparedQueries, Keys.Create(id), IndexTable.PreparedQueries);

    /// <summary>Queries are executed by name or ID, so a name must not equal another query's name or ID.</summary>
    private string? ValidateName(PreparedQuery query)
    {
        if (query.Name.Length == 0)
        {
            return query.Template.Type.Length > 0 && IsOther(Schema.QueryTemplates.Find(_store, []))
                ? "a query template with an empty name already exists"
                : null;
        }

        if (IsOther(Schema.PreparedQueriesByName.Find(_store, Keys.Create(query.Name))))
        {
            return $"name '{query.Name}' aliases an existing query name";
        }

        if (Schema.PreparedQueries.Find(_store, Keys.Create(query.Name)) is not null)
        {
            return $"name '{query.Name}' aliases an existing query ID";
        }

        return null;

        bool IsOther(PreparedQuery? found) => found is not null && !NameCase.Same(found.ID, query.ID);
    }

    /// <summary>
    /// Accepts templates that are too large or use fractions, because Consul's servers store them. They fail when they
    /// are executed. A Praetor leader never proposes them.
    /// </summary>
    private static string? ValidateTemplate(PreparedQuery query)
    {
        var regexp = GoPattern.IsTooLarge(query.Template.Regexp) ? "" : query.Template.Regexp;
        var compiled = query with { Template = query.Template with { Regexp = regexp } };
        return
            QueryTemplate.TryRead(compiled, out _, out var fault)
            || fault is QueryTemplate.TooLarge or QueryTemplate.UsesFraction
            ? null
            : fault;
    }

    private void DeletePreparedQueriesOfSession(string session)
    {
        foreach (var query in StateView.ToList(Schema.PreparedQueriesBySession.Prefix(_store, Keys.Create(session))))
        {
            DeletePreparedQuery(query.ID);
        }
    }
}
