using System.Text;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Queries;
using Praetor.Renderer.Sharing;
using Xunit;

namespace Praetor.Renderer.Tests;

public sealed class LiveQueryTests
{
    private readonly QueryTable _table = new();
    private readonly TemplateQueries _template;

    public LiveQueryTests() => _template = new TemplateQueries(_table);

    [Fact]
    public void Equal_queries_of_two_templates_are_started_once()
    {
        var other = new TemplateQueries(_table);
        _template.Fetch(Named("a"));
        other.Fetch(Named("a"));

        var query = Assert.Single(_table.Settle([.. _template.Used, .. other.Used]).Started);
        _table.Accept(query, "value", body: null);

        Assert.Equal("value", other.Fetch(Named("a")));
    }

    [Fact]
    public void Unused_query_is_stopped_and_its_late_response_is_not_taken_for_a_new_one()
    {
        var first = Assert.Single(Pass("a").Started);
        _table.Accept(first, "old", body: null);

        Assert.Equal([first], Pass("b").Stopped);
        Assert.Single(Pass("a").Started);
        Assert.False(_table.Accept(first, "late", body: null));
        Assert.Equal(["a"], _template.Awaited);
    }

    [Fact]
    public void Execution_that_fails_keeps_the_queries_of_the_last_good_one()
    {
        Pass("a", "b");

        _template.BeginExecution();
        _template.Fetch(Named("c"));
        var (started, stopped) = _table.Settle(_template.Used);

        Assert.Equal("c", Assert.Single(started).Name);
        Assert.Empty(stopped);
    }

    [Fact]
    public void Follower_waits_for_the_lock_holder_and_runs_only_the_queries_that_the_holder_lacks()
    {
        _template.SharedSource = () => Named("lock");
        var source = Assert.Single(Pass("a", "b").Started);
        Assert.Equal("lock", source.Name);

        _table.Accept(
            source,
            SharedResponses.Decode(SharedResponses.Encode([("a", Encoding.UTF8.GetBytes("\"shared\""))])),
            body: null
        );

        Assert.Equal("b", Assert.Single(Pass("a", "b").Started).Name);
        Assert.Equal("shared", _template.Fetch(Named("a")));
    }

    [Fact]
    public void Dependent_query_starts_only_after_earlier_queries_respond_and_then_keeps_running()
    {
        (List<Query> Started, List<Query> Stopped) PassAfter(string earlier)
        {
            _template.BeginExecution();
            _template.Fetch(Named(earlier));
            _template.FetchWithFinalArguments(Named("certificate"));
            _template.EndExecution();
            return _table.Settle(_template.Used);
        }

        _table.Accept(Assert.Single(PassAfter("a").Started), "name", body: null);

        Assert.Equal("certificate", Assert.Single(PassAfter("a").Started).Name);
        Assert.Equal("a", Assert.Single(PassAfter("b").Stopped).Name);
    }

    [Fact]
    public void Wait_of_five_seconds_is_logged_once()
    {
        var notices = new WaitNotices();
        bool[] DueAt(params int[] seconds) =>
            [.. seconds.Select(it => notices.IsDue(_template, TimeSpan.FromSeconds(it)))];

        Pass("a");
        Assert.Equal([false, false, true, false], DueAt(0, 4, 5, 20));
        Pass();
        Assert.Equal([false], DueAt(21));
        Pass("a");
        Assert.Equal([false, true], DueAt(22, 27));
    }

    private static BlockingQuery Named(string name) =>
        new(name, ServerKind.Consul, "/", json => json.GetString()) { IsShared = true };

    private (List<Query> Started, List<Query> Stopped) Pass(params string[] names)
    {
        _template.BeginExecution();
        Array.ForEach(names, name => _template.Fetch(Named(name)));
        _template.EndExecution();
        return _table.Settle(_template.Used);
    }
}
