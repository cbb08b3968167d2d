using Praetor.Foundation.Wire;
using Praetor.Mesh.Calls;
using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Xunit;

namespace Praetor.Mesh.Tests.Calls;

public sealed class CallStepsTests
{
    [Fact]
    public void Critical_check_is_named_instead_of_an_earlier_warning()
    {
        var instance = Sidecar() with
        {
            Checks = [new() { Name = "disk", Status = "warning" }, new() { Name = "port", Status = "critical" }],
        };

        Assert.Contains("port", CallSteps.CheckInstances(new(), [instance]).Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "api", "source-declared")]
    [InlineData("", "db", "source-undeclared")]
    [InlineData("transparent", "db", "source-declared")]
    public void Only_a_transparent_proxy_needs_no_upstream(string mode, string destination, string kind) =>
        Assert.Equal(kind, CallSteps.CheckCallers("web", [Sidecar(mode)], destination).Kind);

    [Theory]
    [InlineData("warning", false, "instances-healthy")]
    [InlineData("warning", true, "instances-unhealthy")]
    [InlineData("critical", false, "instances-unhealthy")]
    public void Subset_decides_whether_a_warning_is_healthy(string status, bool onlyPassing, string kind)
    {
        var target = new ChainTarget { Subset = new() { OnlyPassing = onlyPassing } };

        Assert.Equal(
            kind,
            CallSteps.CheckInstances(target, [Sidecar() with { Checks = [new() { Status = status }] }]).Kind
        );
    }

    [Theory]
    [InlineData("n", "current", 1, "certificate-valid proxy-current")]
    [InlineData("n", "waiting", -1, "certificate-expired proxy-behind")]
    [InlineData("other", "rejecting", -1, "proxy-unreported")]
    public void Proxy_is_evaluated_by_the_report_from_its_node(string node, string state, int hoursLeft, string kinds)
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(50);
        var status = new ProxyStatus
        {
            Node = node,
            ID = "p",
            State = state,
            SigningKeyID = "k",
            ValidBefore = GoTime.From(now.AddHours(hoursLeft)),
        };

        Assert.Equal(
            kinds,
            string.Join(' ', CallSteps.CheckProxies("web", [Sidecar()], [status], now).Select(it => it.Kind))
        );
    }

    [Theory]
    [InlineData(true, "deny")]
    [InlineData(false, "unknown")]
    public void Wildcard_intention_applies_to_an_edge_but_is_not_shown_as_a_service(bool isReadable, string action)
    {
        Intention[] intentions =
        [
            new()
            {
                SourceName = "web",
                SourcePeer = "east",
                DestinationName = "api",
                Action = "allow",
                Precedence = 9,
            },
            new()
            {
                SourceName = "*",
                DestinationName = "api",
                Action = "deny",
                Precedence = 8,
            },
        ];

        var topology = new CallGraph(intentions, allowsByDefault: true, _ => isReadable).Build(
            new() { Nodes = [Sidecar()] },
            "dc1",
            [new() { Source = "cart", Destination = "api" }]
        );

        Assert.Equal([(false, action), (true, action)], (topology.Edges ?? []).Select(it => (it.Declared, it.Action)));
        Assert.Equal(isReadable ? "*" : null, topology.Edges?[0].Intention?[0]);
        Assert.Equal(["api", "cart", "web"], (topology.Services ?? []).Select(it => it.Name));
    }

    private static CheckServiceNode Sidecar(string mode = "") =>
        new()
        {
            Node = new() { Name = "n" },
            Service = new()
            {
                ID = "p",
                Kind = ServiceKinds.ConnectProxy,
                Proxy = new()
                {
                    DestinationServiceName = "web",
                    Mode = mode,
                    Upstreams = [new() { DestinationName = "api" }],
                },
            },
        };
}
