using Praetor.Model.PreparedQueries;
using Praetor.Server.PreparedQueries;
using Xunit;

namespace Praetor.Server.Tests.PreparedQueries;

/// <summary>Definitions that Consul rejects, in its words.</summary>
public sealed class QueryRulesTests
{
    private static readonly PreparedQuery Good = new()
    {
        Name = "a",
        Service = new ServiceQuery { Service = "web" },
        Dns = new QueryDnsOptions { Ttl = "10s" },
    };

    public static TheoryData<string, PreparedQuery> Wrong =>
        new()
        {
            { "Must be bound to a session", Good with { Name = "" } },
            {
                "Bad Token '<hidden>', it looks like a query definition with a redacted token was submitted",
                Good with
                {
                    Token = "<hidden>",
                }
            },
            { "Must provide a Service name to query", Good with { Service = ServiceQuery.Empty } },
            {
                "SamenessGroup cannot be set with Peer",
                Good with
                {
                    Service = Good.Service with { SamenessGroup = "x", Peer = "p" },
                }
            },
            { "Bad NearestN '-1', must be >= 0", WithFailover(new QueryFailoverOptions { NearestN = -1 }) },
            {
                "Targets cannot be populated with NearestN or Datacenters",
                WithFailover(new QueryFailoverOptions { NearestN = 1, Targets = [QueryFailoverTarget.Empty] })
            },
            {
                "Failover cannot have more than 64 Targets",
                WithFailover(
                    new QueryFailoverOptions { Targets = [.. Enumerable.Repeat(QueryFailoverTarget.Empty, 65)] }
                )
            },
            {
                "Couldn't load metadata pair ('', 'v'): Key cannot be blank",
                Good with
                {
                    Service = Good.Service with { ServiceMeta = new SortedList<string, string> { [""] = "v" } },
                }
            },
            { "Bad DNS TTL 'abc': time: invalid duration \"abc\"", WithTtl("abc") },
            { "DNS TTL '-5000000000', must be >=0", WithTtl("-5s") },
        };

    [Theory]
    [MemberData(nameof(Wrong))]
    public void Invalid_query_is_rejected_with_its_reason(string words, PreparedQuery query) =>
        Assert.Equal(words, QueryRules.Validate(query));

    [Fact]
    public void A_query_needs_a_name_or_a_session_or_is_a_template()
    {
        Assert.Null(QueryRules.Validate(Good));
        Assert.Null(QueryRules.Validate(Good with { Name = "", Session = "s" }));
        Assert.Null(
            QueryRules.Validate(
                Good with
                {
                    Name = "",
                    Template = new QueryTemplateOptions { Type = "x" },
                }
            )
        );
    }

    [Theory]
    [InlineData("", "UUID must be 36 characters")]
    [InlineData("------------------------------------", "UUID should have maximum of 4 \"-\"; got 36")]
    [InlineData("d0000000000-0000-4000-8000-00000dead", null)]
    [InlineData("d000000000000-0004000-8000-00000dead", "UUID (without hyphens) must be even length")]
    [InlineData("z0000000-0000-4000-8000-00000000dead", "Invalid UUID: encoding/hex: invalid byte: U+007A 'z'")]
    [InlineData("d0000000-0000-4000-8000-00000000DEAD", null)]
    public void Query_ID_that_is_not_a_UUID_is_rejected(string id, string? fault) =>
        Assert.Equal(
            fault is null ? null : "failed prepared query lookup: index error: " + fault,
            QueryRules.ValidateId(id)
        );

    private static PreparedQuery WithFailover(QueryFailoverOptions failover) =>
        Good with
        {
            Service = Good.Service with { Failover = failover },
        };

    private static PreparedQuery WithTtl(string ttl) => Good with { Dns = new QueryDnsOptions { Ttl = ttl } };
}
