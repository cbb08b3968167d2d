using Praetor.Mesh.Calls;
using Praetor.Mesh.Findings;
using Praetor.Model.Diagnosis;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Xunit;

namespace Praetor.Mesh.Tests.Findings;

/// <summary>The gateway <c>edge</c> calls <c>web</c>, and <c>web</c> calls <c>api</c>.</summary>
public sealed class CauseTests
{
    private static readonly EdgeTraffic ToWeb = new()
    {
        Source = "edge",
        Destination = "web",
        Rate = 10,
        FailedRate = 10,
        MeanMilliseconds = 5,
    };

    private static readonly EdgeTraffic ToApi = ToWeb with { Source = "web", Destination = "api", FailedRate = 0 };

    [Theory]
    [InlineData("", "calls-degraded api, calls-fail web")]
    [InlineData("web did not respond within 15 s", "calls-degraded api, calls-fail web")]
    [InlineData("no healthy instance of service web", "calls-degraded api, calls-fail web")]
    [InlineData("cannot connect to web at 10.0.0.1:21000", "calls-fail web, calls-degraded api")]
    public void Failing_upstream_comes_first_unless_a_proxy_has_seen_another_cause(string error, string order) =>
        Assert.Equal(order, Describe(Examine(ToWeb with { LastError = error }, ToApi with { FailedRate = 2 })));

    [Fact]
    public void Services_that_call_each_other_are_listed_once() =>
        Assert.Equal(2, Examine(ToWeb with { Source = "api" }, ToApi with { FailedRate = 10 }).Count);

    [Theory]
    [InlineData(10, 0, "errors-invisible api, calls-fail web")]
    [InlineData(10, 10, "calls-fail api, calls-fail web")]
    [InlineData(0, 0, "")]
    public void Tcp_upstream_is_named_only_if_its_caller_fails_without_a_visible_cause(
        double web,
        double api,
        string order
    ) =>
        Assert.Equal(
            order,
            Describe(
                Examine(ToWeb with { FailedRate = web }, ToApi with { FailedRate = api, HasOnlyConnections = true })
            )
        );

    [Theory]
    [InlineData(100, 6, "calls-slow api")]
    [InlineData(100, 4, "")]
    [InlineData(10, 2, "")]
    public void Calls_are_slow_by_their_95th_percentile(double requests, double slow, string found) =>
        Assert.Equal(found, Describe(Examine(ToApi with { RecentRequests = requests, RecentSlowRequests = slow })));

    [Fact]
    public void Verdict_gives_the_share_of_a_few_denied_calls() =>
        Assert.EndsWith(
            "3% are denied",
            TrafficSteps.Check(ToApi with { DeniedRate = 0.3 })?.Detail,
            StringComparison.Ordinal
        );

    /// <summary>Bug: the remedy for a rate limit was to check the firewalls.</summary>
    [Theory]
    [InlineData(CallErrors.RateLimit, "Raise the rate limit")]
    [InlineData($"{CallErrors.CannotConnect} api at 10.0.0.1:80", "Check that a process listens")]
    [InlineData("", "Read the log")]
    public void Remedy_follows_the_error(string error, string remedy) =>
        Assert.StartsWith(
            remedy,
            TrafficSteps.Check(ToWeb with { LastError = error })?.Remedy,
            StringComparison.Ordinal
        );

    [Fact]
    public void Sidecar_that_cannot_open_a_port_comes_before_the_failing_calls_to_it()
    {
        var sidecar = new ProxyStatus
        {
            Kind = "connect-proxy",
            Service = "web",
            State = ProxyStatus.Current,
            HasNoListener = true,
            Notes = ["cannot listen on 127.0.0.1:9191"],
        };

        var findings = FindingKinds.Ranked([.. Examine(ToWeb), .. MeshFindings.CheckProxies([sidecar], default)]);

        Assert.Equal("proxy-no-listener web, calls-fail web", Describe(findings));
        Assert.EndsWith(":9191", findings[0].Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("edge", "web", "api is not synced, web -> api")]
    [InlineData("web", "api", "api is not synced")]
    [InlineData("edge", "db", "")]
    public void Explanation_repeats_only_the_findings_that_can_cause_its_call_to_fail(
        string source,
        string target,
        string causes
    )
    {
        var unsynced = new Finding
        {
            Severity = "critical",
            Kind = FindingKinds.Unsynced,
            Service = "api",
            Problem = "api is not synced",
        };
        var findings = FindingKinds.Ranked([.. Examine(ToWeb, ToApi with { FailedRate = 10 }), unsynced]);

        var steps = FindingSteps.ListCauses(findings, source, new HashSet<string> { target });

        Assert.Equal(causes, string.Join(", ", steps.Select(static it => it.Text.Split(':')[0])));
    }

    private static List<Finding> Examine(params EdgeTraffic[] edges)
    {
        List<Finding> findings = [.. CallFindings.CheckCalls(edges)];
        return FindingKinds.Ranked([.. findings, .. CallFindings.FindInvisibleErrors(findings, edges)]);
    }

    private static string Describe(IEnumerable<Finding> findings) =>
        string.Join(", ", findings.Select(static it => $"{it.Kind} {it.Service}"));
}
