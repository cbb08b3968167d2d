using System.Text;
using Praetor.Model.Json;
using Praetor.Model.PreparedQueries;
using Praetor.State.PreparedQueries;
using Xunit;

namespace Praetor.State.Tests.PreparedQueries;

public sealed class QueryTemplateTests
{
    [Fact]
    public void Every_text_of_the_service_is_rendered()
    {
        var rendered = Render(
            new PreparedQuery
            {
                Name = "geo-",
                Dns = new QueryDnsOptions { Ttl = "${name.full}" },
                Service = new ServiceQuery
                {
                    Service = "${name.suffix}",
                    Near = "${match(1)}",
                    Peer = "${name.prefix}x",
                    Tags = ["${match(2)}", "fixed", "${match(9)}"],
                    IgnoreCheckIDs = ["c-${match(2)}"],
                    NodeMeta = new SortedList<string, string> { ["${k}"] = "${agent.segment}" },
                    ServiceMeta = new SortedList<string, string> { ["v"] = "${match(0)}" },
                    Failover = new QueryFailoverOptions
                    {
                        Datacenters = ["dc-${match(1)}"],
                        Targets = [new QueryFailoverTarget { Peer = "p-${match(1)}", Datacenter = "d-${match(1)}" }],
                    },
                },
            },
            "^geo-(.*)-(.*)$",
            "geo-a-b"
        );

        AssertSame(
            new ServiceQuery
            {
                Service = "a-b",
                Near = "a",
                Peer = "geo-x",
                Tags = ["b", "fixed", ""],
                IgnoreCheckIDs = ["c-b"],
                NodeMeta = new SortedList<string, string> { ["${k}"] = "blue" },
                ServiceMeta = new SortedList<string, string> { ["v"] = "geo-a-b" },
                Failover = new QueryFailoverOptions
                {
                    Datacenters = ["dc-a"],
                    Targets = [new QueryFailoverTarget { Peer = "p-a", Datacenter = "d-a" }],
                },
            },
            rendered.Service
        );
        Assert.Equal("${name.full}", rendered.Dns.Ttl);
    }

    /// <summary>Bug: a follower silently dropped a query that its Consul leader had stored.</summary>
    [Theory]
    [InlineData("v${1.5}", true)]
    [InlineData("v${1.5 +}", false)]
    [InlineData("v${1.5}${unknown}", false)]
    public void Template_with_a_decimal_number_is_stored_unless_it_is_otherwise_invalid(string service, bool isStored)
    {
        var query = Query(service) with { Template = new() { Type = QueryTemplateOptions.NamePrefixMatch } };

        var outcome = new StateStoreTesting().Apply(transaction => transaction.SetPreparedQuery(query));

        Assert.Equal(isStored, outcome.Rejection is null);
        Assert.False(QueryTemplate.TryRead(query, out _, out _));
    }

    [Theory]
    [InlineData("", "geo-a", "")]
    [InlineData("^other$", "geo-a", "")]
    [InlineData("a", "geo-a", "a")]
    public void Missing_match_renders_as_empty_text(string regexp, string name, string expected) =>
        Assert.Equal(expected, Render(Query("${match(0)}"), regexp, name).Service.Service);

    [Fact]
    public void Tags_that_are_empty_are_removed_on_request()
    {
        var query = Query("x") with
        {
            Service = new ServiceQuery { Tags = ["", "a", "${match(1)}"] },
            Template = new QueryTemplateOptions { Type = QueryTemplateOptions.NamePrefixMatch, RemoveEmptyTags = true },
        };
        Assert.True(QueryTemplate.TryRead(query, out var template, out _));
        Assert.True(template.TryRender("geo-", "", out var rendered, out _));
        Assert.Equal(["a"], rendered.Service.Tags);
    }

    /// <summary>The texts of the first four were recorded from Consul.</summary>
    [Theory]
    [InlineData("bogus", "", "x", "Bad Template.Type 'bogus'")]
    [InlineData("name_prefix_match", "(", "x", "Bad Regexp: error parsing regexp: missing closing ): `(`")]
    [InlineData(
        "name_prefix_match",
        "",
        "${bad",
        "Bad format '${bad' in Service.Service: parse error at 1:6: expected \"}\" but found end of string"
    )]
    [InlineData(
        "name_prefix_match",
        "",
        "${unknown.var}",
        "Bad evaluation for '${unknown.var}' in Service.Service: 1:3: unknown variable accessed: unknown.var"
    )]
    public void A_template_that_cannot_be_rendered_is_rejected(string type, string regexp, string service, string fault)
    {
        var query = Query(service) with
        {
            Template = new QueryTemplateOptions { Type = type, Regexp = regexp },
        };

        Assert.False(QueryTemplate.TryRead(query, out _, out var actual));
        Assert.Equal(fault, actual);
        Assert.Equal(
            "failed compiling template: " + fault,
            new StateStoreTesting().Apply(transaction => transaction.SetPreparedQuery(query)).Rejection
        );
    }

    /// <summary>
    /// Bug: servers ran out of memory, for a long name of the template itself while they applied the log.
    /// </summary>
    [Fact]
    public void A_long_name_in_many_expressions_is_rejected()
    {
        var name = new string('a', 3000);
        var query = Query(string.Concat(Enumerable.Repeat("${name.prefix}${name.suffix}", 500))) with
        {
            Template = new QueryTemplateOptions { Type = QueryTemplateOptions.NamePrefixMatch },
        };

        Assert.False(QueryTemplate.TryRead(query with { Name = name }, out _, out _));
        Assert.True(QueryTemplate.TryRead(query, out var template, out _));
        Assert.False(template.TryRender(name, "", out _, out var fault));
        Assert.Equal("The template or the name is too long for so many expressions", fault);
    }

    /// <summary>
    /// Bugs: each level of nesting copied its text, each faulty text threw an exception, and our own limit decided a
    /// log entry.
    /// </summary>
    [Theory]
    [InlineData("nested", true)]
    [InlineData("names", true)]
    [InlineData("faults", false)]
    public void Expensive_template_is_validated_as_in_Consul_with_bounded_allocation(string shape, bool isStored)
    {
        string[] tags = shape switch
        {
            "nested" => [Times("${\"", 60) + Times("a", 200_000) + Times("\"}", 60)],
            "names" => [Times("${name.prefix}", 50_000)],
            _ => [.. Enumerable.Repeat("${", 20_000)],
        };
        var query = Query("web") with
        {
            Name = Times("n", 50),
            Template = new() { Type = QueryTemplateOptions.NamePrefixMatch },
            Service = new() { Tags = tags },
        };

        var before = GC.GetAllocatedBytesForCurrentThread();
        var outcome = new StateStoreTesting().Apply(transaction => transaction.SetPreparedQuery(query));

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 10_000_000);
        Assert.Equal(isStored, outcome.IsDone);

        static string Times(string text, int count) => string.Concat(Enumerable.Repeat(text, count));
    }

    private static void AssertSame(ServiceQuery expected, ServiceQuery actual) =>
        Assert.Equal(ToJson(expected), ToJson(actual));

    private static string ToJson(ServiceQuery service) =>
        Encoding.UTF8.GetString(GoJson.Encode(service, GoJson.Pretty));

    private static PreparedQuery Query(string service) =>
        new()
        {
            ID = "1",
            Name = "geo-",
            Service = new ServiceQuery { Service = service },
        };

    private static PreparedQuery Render(PreparedQuery query, string regexp, string name)
    {
        var options = new QueryTemplateOptions { Type = QueryTemplateOptions.NamePrefixMatch, Regexp = regexp };
        Assert.True(QueryTemplate.TryRead(query with { Template = options }, out var template, out var fault), fault);
        Assert.True(template.TryRender(name, "blue", out var rendered, out fault), fault);
        return rendered;
    }
}
