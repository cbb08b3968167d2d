using System.Net;
using Praetor.Foundation.Wire;
using Praetor.Model.PreparedQueries;
using Praetor.RestClient.Requests;
using Praetor.Server.PreparedQueries;

namespace Praetor.Apply.Types;

/// <summary>Prepared queries that have a name and no session.</summary>
internal sealed class QueryType() : ObjectType("queries")
{
    private const string Path = "/v1/query";

    public override ManagedObject Parse(string name, string text, bool isHcl)
    {
        var query = JsonBodies.ReadFile<PreparedQuery>(text);
        return query.Session.Length > 0
            ? throw new JsonFormatException("a query with a Session is temporary. Remove the field")
            : Create(query with { Name = RequireName(name, query.Name) });
    }

    public override async Task ReadAsync(ClusterApi api, ClusterState state)
    {
        var response = await api.SendAsync(ClusterApi.Read(Path));
        foreach (var query in ClusterApi.ToJson(response, Path).ListObjects())
        {
            if (query.GetText("Name") is { Length: > 0 } name && state.Covers.Includes(new(this, name)))
            {
                state.Add(Create(JsonBodies.ToRecord<PreparedQuery>(query)));
            }
        }

        if (!response.IsFiltered)
        {
            return;
        }

        // Only this endpoint reads a query by its name. It denies the request if the query is hidden.
        state.ReportFiltered(this, "");
        var omitted = state.ListNamed(this).Where(it => !state.Objects.ContainsKey(it.Key));
        var paths = omitted.Select(static it => $"{Path}/{GoUrl.Segment(it.Name)}/explain").ToList();
        var responses = await api.ReadEachAsync(paths, path => api.SendAsync(ClusterApi.Read(path)));
        foreach (
            var (path, single) in paths.Zip(responses).Where(static it => it.Second.Status != HttpStatusCode.NotFound)
        )
        {
            ClusterApi.ToJson(single, path);
        }
    }

    public override string? Validate(ManagedObject wanted, ManagedObject? stored) =>
        QueryRules.Validate(JsonBodies.ToRecord<PreparedQuery>(ToBody(wanted)) with { Token = "" });

    public override async Task<string?> WriteAsync(ClusterApi api, Step step)
    {
        var change = step.Changes[0];
        if (change.Stored is not null)
        {
            return await api.WriteByIdAsync(Path, change);
        }

        var request = new ApiRequest(HttpMethod.Post, Path) { Body = JsonBodies.Encode(ToBody(change.Subject)) };
        return (await api.SendAsync(request)).RequireOk().Warning;
    }

    private ManagedObject Create(PreparedQuery query) =>
        new(this, query.Name)
        {
            Body = JsonBodies.FromRecord(query),
            Id = query.ID,
            Exemption = query.Session.Length > 0 ? "belongs to a session" : null,
        };
}
