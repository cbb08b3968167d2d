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
        Outcome = CallOutcomes.Passed,
        Total = 10,
        Rate = 2,
    };
    private static readonly CallCount Received = Sent with { IsInbound = true, Service = "web" };

    [Fact]
    public void A_call_that_both_ends_have_counted_counts_once()
    {
        var edge = Assert.Single(
            ComputeSums(
                "",
                Sent,
                Sent,
                Sent with
                {
                    Subset = "v2",
                    Outcome = CallOutcomes.Failed,
                    Rate = 1,
                },
                Received,
                Received with
                {
                    Outcome = CallOutcomes.Denied,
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
        var edge = Assert.Single(ComputeSums("", Received with { Outcome = CallOutcomes.Cancelled }));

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

        Assert.Equal(20, ComputeSums("", fast, slow, inbound, impossible)[0].MeanMilliseconds);
        Assert.Equal(7, ComputeSums("", Sent, inbound)[0].MeanMilliseconds);
        Assert.Equal(0, ComputeSums("", Sent, Received)[0].MeanMilliseconds);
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
        var failure = Sent with { Outcome = CallOutcomes.Failed, LastError = "refused", LastSeconds = failed };

        var edge = Assert.Single(ComputeSums(policy, failure, Sent with { LastSeconds = passed }));

        Assert.Equal((error, isLast), (edge.LastError.Split(' ')[0], edge.LastCallFailed));
    }

    [Fact]
    public void Impossible_numbers_do_not_reach_a_reader()
    {
        var edge = Assert.Single(
            ComputeSums(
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
                    Buckets = [1],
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
        Assert.Empty(ComputeSums(policy, Sent, Received));

    [Theory]
    [InlineData(ServiceKinds.ConnectProxy, "web", "", true)]
    [InlineData(ServiceKinds.ConnectProxy, "own", "", false)]
    [InlineData(ServiceKinds.ConnectProxy, "web", "db", false)]
    [InlineData(ServiceKinds.IngressGateway, "own", "", true)]
    [InlineData(ServiceKinds.IngressGateway, "web", "", false)]
    [InlineData(ServiceKinds.MeshGateway, "own", "", true)]
    [InlineData(ServiceKinds.MeshGateway, "own", "db", false)]
    [InlineData(ServiceKinds.TerminatingGateway, "own", "db", true)]
    [InlineData(ServiceKinds.TerminatingGateway, "web", "db", false)]
    [InlineData(ServiceKinds.TerminatingGateway, "own", "api", false)]
    [InlineData(ServiceKinds.TerminatingGateway, "own", "", false)]
    [InlineData(ServiceKinds.Typical, "own", "", false)]
    public void A_proxy_reports_only_for_its_own_service_or_for_a_linked_service(
        string kind,
        string claimed,
        string linked,
        bool may
    )
    {
        var registered = new NodeService
        {
            Kind = kind,
            Service = "own",
            Proxy = new() { DestinationServiceName = "web" },
        };
        var proxy = new ProxyStatus { Service = claimed, Traffic = [Received with { LinkedService = linked }] };

        Assert.Equal(may, TrafficSums.Filter(proxy, registered, static it => it == "db").Count == 1);
        Assert.Empty(TrafficSums.Filter(proxy, null, static _ => true));
    }

    /// <summary>Bug: the source's connection to a terminating gateway counted as a success during an outage.</summary>
    [Fact]
    public void A_call_through_a_gateway_has_failed_if_its_last_hop_has_failed()
    {
        var source = new ProxyStatus { Service = "web", Traffic = [Sent] };
        var gateway = new ProxyStatus
        {
            Service = "egress",
            Traffic = [Received with { LinkedService = "api", Outcome = CallOutcomes.Failed }],
        };

        var edge = Assert.Single(TrafficSums.SumByEdge([source, gateway], CreatePermissions(""), Now));

        Assert.Equal(("web", "api", 2, 2), (edge.Source, edge.Destination, edge.Rate, edge.FailedRate));
    }

    [Fact]
    public void Connections_are_unconfirmed_until_the_destination_counts_them()
    {
        Assert.True(ComputeSums("", Sent)[0].IsUnconfirmed);
        Assert.False(ComputeSums("", Sent, Received)[0].IsUnconfirmed);
        Assert.False(ComputeSums("", Sent with { Milliseconds = 1 })[0].IsUnconfirmed);
    }

    [Theory]
    [InlineData(CallOutcomes.NoRoute, true)]
    [InlineData(CallOutcomes.Timeout, false)]
    public void A_sidecar_reports_calls_without_a_destination_only_if_they_have_no_route(string failure, bool isKept)
    {
        var count = Sent with { Service = "", Outcome = CallOutcomes.Failed, Failure = failure };

        var edges = ComputeSums("", count);

        Assert.Equal(isKept ? [true] : [], edges.Select(static it => it.Unrouted == CallOutcomes.NoRoute));
    }

    internal static Authorizer CreatePermissions(string policy)
    {
        Assert.True(PolicyParser.TryParse(policy, out var rules, out _));
        return new Authorizer(new RuleSet(rules, allowsByDefault: true), "a");
    }

    private static List<EdgeTraffic> ComputeSums(string policy, params CallCount[] counts)
    {
        var proxies =
            from count in counts
            let proxy = new ProxyStatus { Service = count.IsInbound ? "api" : "web", Traffic = [count] }
            let registered = new NodeService
            {
                Kind = ServiceKinds.ConnectProxy,
                Proxy = new() { DestinationServiceName = proxy.Service },
            }
            select proxy with
            {
                Traffic = TrafficSums.Filter(proxy, registered, static _ => false),
            };
        return TrafficSums.SumByEdge(proxies, CreatePermissions(policy), Now);
    }
}
