using Praetor.Model.PreparedQueries;
using Praetor.State.PreparedQueries;
using Xunit;

namespace Praetor.State.Tests.PreparedQueries;

public sealed class PreparedQueryTests
{
    private readonly StateStoreTesting _state = new();

    [Fact]
    public void A_query_is_found_by_ID_by_name_and_by_the_longest_name_of_a_template()
    {
        Set("1", "geo", isTemplate: true);
        Set("2", "geo-db", isTemplate: true);
        Set("3", "geo-db-east");
        Set("4", "", isTemplate: true);

        Assert.Equal("3", Find("3"));
        Assert.Equal("3", Find("GEO-db-east"));
        Assert.Equal("2", Find("geo-db"));
        Assert.Equal("2", Find("geo-db-west"));
        Assert.Equal("1", Find("geography"));
        Assert.Equal("4", Find("ge"));
        _state.Apply(transaction => transaction.DeletePreparedQuery("4"));
        Assert.Null(Find("ge"));
    }

    [Fact]
    public void A_name_belongs_to_one_query()
    {
        Set("1", "a");
        Set("2", "", isTemplate: true);

        Assert.Equal("name 'A' aliases an existing query name", Set("3", "A").Rejection);
        Assert.Equal("name '2' aliases an existing query ID", Set("3", "2").Rejection);
        Assert.Equal("a query template with an empty name already exists", Set("3", "", isTemplate: true).Rejection);
        Assert.True(Set("1", "A").IsDone);
        Assert.True(Set("2", "", isTemplate: true).IsDone);
        Assert.True(Set("1", "b").IsDone);
        Assert.True(Set("3", "a").IsDone);
    }

    [Fact]
    public void Template_that_only_Praetor_finds_too_large_is_stored_as_in_Consul()
    {
        var template = new QueryTemplateOptions
        {
            Type = QueryTemplateOptions.NamePrefixMatch,
            Regexp = "(?i)" + string.Concat(Enumerable.Repeat(@"\pL", 100)),
        };
        var query = new PreparedQuery
        {
            ID = "1",
            Name = "geo",
            Template = template,
        };

        Assert.False(QueryTemplate.TryRead(query, out _, out _));
        Assert.True(_state.Apply(transaction => transaction.SetPreparedQuery(query)).IsDone);
    }

    [Fact]
    public void A_query_ends_with_its_session()
    {
        Assert.Equal("invalid session \"s\"", Set("1", "a", session: "s").Rejection);
        _state.Register("n");
        _state.CreateSession("s", "n");
        Assert.True(Set("1", "a", session: "s").IsDone);
        Assert.True(Set("2", "", session: "s").IsDone);
        Assert.True(Set("3", "b").IsDone);

        _state.Apply(transaction => transaction.SessionDestroy("s"));

        Assert.Equal("3", Assert.Single(_state.Now.PreparedQueries(null).Value).ID);
        Assert.Equal(_state.Index, _state.Now.PreparedQueries(null).Index);
    }

    [Fact]
    public void A_change_keeps_the_index_of_the_creation()
    {
        Set("1", "a");
        Set("1", "b");

        var query = _state.Now.PreparedQuery(null, "1").Value!;
        Assert.Equal((1UL, 2UL), (query.CreateIndex, query.ModifyIndex));
    }

    private string? Find(string idOrName) => _state.Now.FindPreparedQuery(idOrName)?.ID;

    private WriteOutcome Set(string id, string name, bool isTemplate = false, string session = "") =>
        _state.Apply(transaction =>
            transaction.SetPreparedQuery(
                new PreparedQuery
                {
                    ID = id,
                    Name = name,
                    Session = session,
                    Template = new QueryTemplateOptions
                    {
                        Type = isTemplate ? QueryTemplateOptions.NamePrefixMatch : "",
                    },
                }
            )
        );
}
