using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Praetor.Server.Mesh;
using Xunit;

namespace Praetor.Server.Tests.Mesh;

public sealed class TrafficSumsTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1000);
    private static readonly CallCount Sent = new()
    {
        Service = "api",
        Outcome = CallCount.Passed,
        Total = 10,
        Rate = 2,
    };
    private static readonly CallCount Received = Sent with { IsInbound = true, Service = "web" };

    [Fact]
    public void A_call_that_both_ends_have_counted_counts_once()
    {
        var edge = Assert.Single(
            SumsOf(
                "",
                Sent,
                Sent,
                Sent with
                {
                    Subset = "v2",
                    Outcome = CallCount.Failed,
                    Rate = 1,
                },
                Received,
                Received with
                {
                    Outcome = CallCount.Denied,
                    Total = 7,
                }
            )
        );

        Assert.Equal(
            ("web", "api", 5, 1, 2),
            (edge.Source, edge.Destination, edge.Rate, edge.FailedRate, edge.DeniedRate)
        );
        Assert.Equal((10, 7), (edge.Allowed?.Count, edge.Denied?.Count));
        Assert.Equal([("", 4, 0), ("v2", 1, 1)], (edge.Subsets ?? []).Select(it => (it.Name, it.Rate, it.FailedRate)));
    }

    [Fact]
    public void Cancelled_request_counts_as_allowed_but_not_toward_the_request_rate()
    {
        var edge = Assert.Single(SumsOf("", Received with { Outcome = CallCount.Cancelled }));

        Assert.Equal((0, 0, 10), (edge.Rate, edge.FailedRate, edge.Allowed?.Count));
    }

    [Fact]
    public void Latency_is_the_weighted_mean_at_the_source_or_else_at_the_destination()
    {
        var (fast, slow) = (Sent with { Rate = 3, Milliseconds = 10 }, Sent with { Rate = 1, Milliseconds = 50 });
        var (inbound, impossible) = (
            Received with
            {
                Milliseconds = 7,
            },
            Sent with
            {
                Milliseconds = double.PositiveInfinity,
            }
        );

        Assert.Equal(20, SumsOf("", fast, slow, inbound, impossible)[0].MeanMilliseconds);
        Assert.Equal(7, SumsOf("", Sent, inbound)[0].MeanMilliseconds);
        Assert.Equal(0, SumsOf("", Sent, Received)[0].MeanMilliseconds);
    }

    [Theory]
    [InlineData("", 990, 980, "refused", true)]
    [InlineData("", 990, 990, "refused", false)]
    [InlineData("", 800, 700, "", false)]
    [InlineData("""agent_prefix "" { policy = "deny" }""", 990, 980, "(hidden,", true)]
    public void An_error_is_shown_while_it_is_recent_and_needs_agent_read(
        string policy,
        long failed,
        long passed,
        string error,
        bool isLast
    )
    {
        var failure = Sent with { Outcome = CallCount.Failed, LastError = "refused", LastSeconds = failed };

        var edge = Assert.Single(SumsOf(policy, failure, Sent with { LastSeconds = passed }));

        Assert.Equal((error, isLast), (edge.LastError.Split(' ')[0], edge.LastCallFailed));
    }

    [Fact]
    public void Impossible_numbers_do_not_reach_a_reader()
    {
        var edge = Assert.Single(
            SumsOf(
                "",
                Received with
                {
                    LastSeconds = long.MaxValue,
                },
                Received with
                {
                    Rate = double.NaN,
                },
                Received with
                {
                    Total = long.MaxValue,
                },
                Received with
                {
                    Service = "",
                }
            )
        );

        Assert.Equal((2, 10, Now), (edge.Rate, edge.Allowed?.Count, edge.Allowed?.Last.ToDateTimeOffset()));
    }

    [Theory]
    [InlineData("""service "web" { policy = "deny" }""")]
    [InlineData("""service "api" { policy = "deny", intentions = "read" }""")]
    [InlineData("""service "api" { policy = "read", intentions = "deny" }""")]
    public void Reading_traffic_needs_read_permission_on_both_services_and_on_the_intentions(string policy) =>
        Assert.Empty(SumsOf(policy, Sent, Received));

    [Theory]
    [InlineData(ServiceKinds.ConnectProxy, "web", true)]
    [InlineData(ServiceKinds.ConnectProxy, "own", false)]
    [InlineData(ServiceKinds.IngressGateway, "own", true)]
    [InlineData(ServiceKinds.IngressGateway, "web", false)]
    [InlineData(ServiceKinds.MeshGateway, "own", false)]
    public void A_proxy_reports_only_for_the_service_of_its_registration(string kind, string claimed, bool may)
    {
        var registered = new NodeService
        {
            Kind = kind,
            Service = "own",
            Proxy = new() { DestinationServiceName = "web" },
        };

        Assert.Equal(may, TrafficSums.MayReport(new() { Service = claimed }, registered));
        Assert.False(TrafficSums.MayReport(new() { Service = claimed }, null));
    }

    private static List<EdgeTraffic> SumsOf(string policy, params CallCount[] counts)
    {
        Assert.True(PolicyParser.TryParse(policy, out var rules, out _));
        var proxies = counts.Select(it => new ProxyStatus { Service = it.IsInbound ? "api" : "web", Traffic = [it] });
        return TrafficSums.Of(proxies, new Authorizer(new RuleSet(rules, allowsByDefault: true), "a"), Now);
    }
}
