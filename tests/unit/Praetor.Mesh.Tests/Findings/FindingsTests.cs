using Praetor.Foundation.Wire;
using Praetor.Mesh.Calls;
using Praetor.Mesh.Entries;
using Praetor.Mesh.Findings;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Diagnosis;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Praetor.Model.Summaries;
using Xunit;

namespace Praetor.Mesh.Tests.Findings;

public sealed class FindingsTests
{
    private static readonly string[] Instances = ["1", "2"];

    [Theory]
    [InlineData("", false, "")]
    [InlineData("api1", false, "warning service-degraded api")]
    [InlineData("api1", true, "note service-degraded api")]
    [InlineData("api1:ttl api2:ttl", true, "critical service-down api")]
    [InlineData("api1:http api2:http", true, "note service-down api")]
    [InlineData("api1:http api2:http", false, "critical service-down api")]
    [InlineData("api1 api2 proxy1:alias proxy2:alias", false, "critical service-down api")]
    [InlineData("proxy1 proxy2", false, "critical sidecars-down api")]
    [InlineData("api1 proxy1", false, "warning service-degraded api, warning sidecars-degraded api")]
    public void Sidecar_is_reported_under_its_service_and_only_for_its_own_failure(
        string failing,
        bool isStarting,
        string found
    )
    {
        var findings = FindingKinds.Ranked(CatalogFindings.Examine(CatalogWith(failing), _ => isStarting));

        Assert.Equal(found, string.Join(", ", findings.Select(static it => $"{it.Severity} {it.Kind} {it.Service}")));
    }

    [Fact]
    public void Sidecars_are_not_counted_as_services()
    {
        var summary = CatalogWith("").Summarize(new());

        Assert.Equal((1, 2), (summary.ServiceCounts.Passing, summary.InstanceCounts.Passing));
    }

    [Theory]
    [InlineData(10, 0.9, 0, false, "")]
    [InlineData(10, 1, 0, false, "warning calls-degraded")]
    [InlineData(10, 6, 0, false, "critical calls-fail")]
    [InlineData(10, 0, 0.9, false, "")]
    [InlineData(10, 0, 5, false, "warning calls-denied")]
    [InlineData(10, 6, 6, false, "critical calls-denied")]
    [InlineData(0, 0, 0, true, "warning calls-failed-last")]
    [InlineData(0, 0, 0, false, "")]
    public void Calls_are_evaluated_by_the_share_that_fails(
        double rate,
        double failed,
        double denied,
        bool isLast,
        string found
    )
    {
        var edge = new EdgeTraffic
        {
            Rate = rate,
            FailedRate = failed,
            DeniedRate = denied,
            LastCallFailed = isLast,
        };

        Assert.Equal(
            found,
            string.Concat(CallFindings.CheckCalls([edge]).Select(static it => $"{it.Severity} {it.Kind}"))
        );
    }

    [Theory]
    [InlineData(0, "unknown")]
    [InlineData(1, "passing")]
    public void Calls_pass_only_if_some_were_observed(double rate, string status) =>
        Assert.Equal(status, Assert.Single(TrafficSteps.Check("api", [new() { Rate = rate }])).Status);

    [Theory]
    [InlineData(0, true)]
    [InlineData(5, false)]
    public void Verdict_for_tcp_says_that_only_the_connection_was_verified(double milliseconds, bool isLimited)
    {
        var step = Assert.Single(TrafficSteps.Check("db", [new() { Rate = 1, MeanMilliseconds = milliseconds }]));

        Assert.Equal(isLimited, step.Detail.Contains("accepts connections", StringComparison.Ordinal));
    }

    [Fact]
    public void Unconfirmed_connections_have_an_unknown_verdict_and_no_finding()
    {
        var edge = new EdgeTraffic { Rate = 1, IsUnconfirmed = true };

        Assert.Equal("unknown", Assert.Single(TrafficSteps.Check("db", [edge])).Status);
        Assert.Empty(CallFindings.CheckCalls([edge]));
    }

    [Theory]
    [InlineData("no-route", "edge", 30, "")]
    [InlineData("no-route", "edge", 90, "warning calls-no-route edge")]
    [InlineData("no-route", "other", 30, "warning calls-no-route edge")]
    [InlineData("handshake-failed", "edge", 30, "")]
    [InlineData("handshake-failed", "edge", 90, "warning gateway-handshakes edge")]
    public void Calls_without_a_route_are_reported_only_if_the_gateway_has_no_other_calls(
        string outcome,
        string routedBy,
        int idleSeconds,
        string found
    )
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(60);
        var routed = new EdgeTraffic { Source = routedBy, LastCall = GoTime.From(now.AddSeconds(-idleSeconds)) };
        var unrouted = new EdgeTraffic
        {
            Source = "edge",
            Unrouted = outcome,
            Rate = 100,
            FailedRate = 100,
        };

        var findings = CallFindings
            .CheckUnroutedCalls([routed, unrouted], now)
            .Concat(CallFindings.CheckCalls([unrouted]));

        Assert.Equal(found, string.Concat(findings.Select(static it => $"{it.Severity} {it.Kind} {it.Service}")));
    }

    [Theory]
    [InlineData(ProxyStatus.Current, 6, "note")]
    [InlineData(ProxyStatus.Current, 4, null)]
    [InlineData(ProxyStatus.Disconnected, 6, null)]
    public void Running_mesh_without_recent_calls_is_reported_as_a_note(string state, int idleMinutes, string? severity)
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(60);
        var edge = new EdgeTraffic { LastCall = GoTime.From(now.AddMinutes(-idleMinutes)) };

        Assert.Equal(
            severity,
            CallFindings.CheckIdleMesh([new() { State = state }], [edge], now).SingleOrDefault()?.Severity
        );
    }

    /// <summary>
    /// Bug: a proxy's report could put a command into the advice that an operator pastes into a shell.
    /// </summary>
    [Theory]
    [InlineData("db", "web db")]
    [InlineData("db$(id)", "web 'db$(id)'")]
    [InlineData("a';id", @"web 'a'\'';id'")]
    [InlineData("-h", "-- web -h")]
    public void Names_in_a_suggested_command_are_quoted(string destination, string expected)
    {
        var edge = new EdgeTraffic
        {
            Source = "web",
            Destination = destination,
            Rate = 1,
            FailedRate = 1,
        };

        Assert.EndsWith(
            $"call {expected}",
            Assert.Single(CallFindings.CheckCalls([edge])).Remedy,
            StringComparison.Ordinal
        );
    }

    /// <summary>Bug: the suggested command sent the operator's token to the address in a service's name.</summary>
    [Fact]
    public void Name_in_a_suggested_command_is_not_read_as_a_flag() =>
        Assert.EndsWith(
            "praetor health -- '-http-addr=evil:80'",
            Assert.Single(CatalogFindings.Examine(CatalogWith("api1", "-http-addr=evil:80"), static _ => false)).Remedy,
            StringComparison.Ordinal
        );

    /// <summary>Bug: the status stayed green while a sidecar without a valid token enforced old intentions.</summary>
    [Theory]
    [InlineData(null, false)]
    [InlineData(5, false)]
    [InlineData(30, true)]
    public void Proxy_is_reported_if_it_has_lost_its_stream_for_a_while(int? seconds, bool isReported)
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(60);
        var proxy = new ProxyStatus
        {
            State = ProxyStatus.Disconnected,
            DisconnectedAt = seconds is { } age ? GoTime.From(now.AddSeconds(-age)) : GoTime.Zero,
        };

        Assert.Equal(isReported, MeshFindings.CheckProxies([proxy], now).Any());
    }

    /// <summary>Bug: a leader whose clock was four days ahead reported valid certificates as expired.</summary>
    [Theory]
    [InlineData(2, false)]
    [InlineData(4, true)]
    public void Certificate_expires_by_the_clock_of_its_own_agent(int agentDay, bool isReported)
    {
        var issued = DateTimeOffset.UnixEpoch.AddYears(60);
        var proxy = new ProxyStatus
        {
            SigningKeyID = "key",
            ValidBefore = GoTime.From(issued.AddDays(3)),
            ReportedAt = GoTime.From(issued.AddDays(agentDay)),
        };

        Assert.Equal(isReported, MeshFindings.CheckProxies([proxy], issued.AddDays(4)).Any());
    }

    [Theory]
    [InlineData(20.5, null, "warning", "expires in 20 h 30 min")]
    [InlineData(20.5, 5.0, "critical", "expires in 5 h 0 min")]
    [InlineData(-1.0, 30.0, "critical", "has expired")]
    [InlineData(null, 30.0, "critical", "expires in 30 h 0 min")]
    [InlineData(null, null, "critical", "cannot start")]
    public void Failing_CA_is_reported_with_the_first_expiry(
        double? failedHours,
        double? otherHours,
        string severity,
        string outlook
    )
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(60);
        var failure = new AgentProblem { Reason = "sealed", Expires = In(failedHours) };

        var found = Assert.Single(
            SigningFindings.Examine("vault", [failure], [new() { ValidBefore = In(otherHours) }], now)
        );

        Assert.Matches($"^{severity} .*vault.*{outlook} .*sealed$", $"{found.Severity} {found.Problem} {found.Detail}");

        GoTime In(double? hours) => hours is { } value ? GoTime.From(now.AddHours(value)) : GoTime.Zero;
    }

    /// <summary>Bug: the diagnosis said to repair a failing check before it named the proxy that caused it.</summary>
    [Fact]
    public void Rejected_proxy_configuration_is_reported_as_the_first_failed_step() =>
        Assert.Equal(
            [StepKinds.ProxyRejecting, StepKinds.RouteFound, StepKinds.InstancesUnhealthy],
            CallSteps.CausesFirst([StepKinds.RouteFound, StepKinds.InstancesUnhealthy, StepKinds.ProxyRejecting])
        );

    [Theory]
    [InlineData("builtin/lua", "praetor 0.1.0", true, true)]
    [InlineData("builtin/wasm", "praetor 0.1.0", true, true)]
    [InlineData("builtin/lua", "envoy 1.36.2", true, false)]
    [InlineData("builtin/lua", "envoy 1.36.2", false, true)]
    [InlineData("builtin/ext-authz", "praetor 0.1.0", false, false)]
    public void Extension_causes_a_warning_only_if_a_built_in_proxy_may_reject_it(
        string name,
        string build,
        bool isComplete,
        bool warns
    )
    {
        var defaults = new ServiceDefaults { Name = "api", EnvoyExtensions = [new() { Name = name }] };
        var proxy = new ProxyStatus { Kind = ServiceKinds.ConnectProxy, Build = build };

        var extension = BuiltInProxySupport.UnsupportedIn(
            ConfigEntry.Create(ConfigEntryKinds.ServiceDefaults, defaults)
        );

        Assert.Equal(
            warns,
            extension is not null && BuiltInProxySupport.BuildWarning(extension, [proxy], isComplete) is not null
        );
    }

    /// <summary>Two instances of api with their sidecars. Each failing check is written as ID or ID:TYPE.</summary>
    private static ReadableCatalog CatalogWith(string failing, string name = "api")
    {
        var sidecar = new NodeService
        {
            Service = "proxy",
            Kind = ServiceKinds.ConnectProxy,
            Proxy = new() { DestinationServiceName = name },
        };
        var checks =
            from check in failing.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            let parts = check.Split(':')
            select new HealthCheck
            {
                Node = "n",
                CheckID = check,
                ServiceID = parts[0],
                Type = parts[^1],
                Status = HealthStatus.Critical,
            };
        var services = Instances.SelectMany(it =>
            new NodeService[]
            {
                new() { ID = $"api{it}", Service = name },
                sidecar with
                {
                    ID = $"proxy{it}",
                },
            }
        );
        return ReadableCatalog.FromNodeDumps([
            new NodeDump
            {
                Node = "n",
                Services = [.. services],
                Checks = [.. checks],
            },
        ]);
    }
}
