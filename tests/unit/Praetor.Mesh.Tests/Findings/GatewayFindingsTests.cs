using Praetor.Foundation.Wire;
using Praetor.Mesh.Calls;
using Praetor.Mesh.Findings;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;
using Xunit;

namespace Praetor.Mesh.Tests.Findings;

/// <summary>Bug: the status was green while a gateway served no client.</summary>
public sealed class GatewayFindingsTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch.AddYears(60);
    private static readonly ProxyStatus Healthy = new()
    {
        Node = "n",
        ID = "edge",
        Service = "edge",
        Kind = ServiceKinds.ApiGateway,
        State = ProxyStatus.Current,
    };

    [Theory]
    [InlineData(5, "other", "")]
    [InlineData(30, "other", "critical gateway-down")]
    [InlineData(30, "edge", "warning gateway-down")]
    public void Stopped_gateway_is_an_outage_unless_another_instance_serves(int seconds, string running, string found)
    {
        var stopped = Healthy with
        {
            State = ProxyStatus.Disconnected,
            DisconnectedAt = GoTime.From(Now.AddSeconds(-seconds)),
        };

        Assert.Equal(found, FormatKinds(stopped, Healthy with { Service = running }));
    }

    [Fact]
    public void Gateway_without_a_listener_is_reported_with_its_cause_and_is_not_called_current()
    {
        var closed = Healthy with { HasNoListener = true, Notes = ["lacks mesh:read"] };
        var instance = new CheckServiceNode
        {
            Node = new() { Name = "n" },
            Service = new() { ID = "edge", Kind = ServiceKinds.ApiGateway },
        };

        Assert.Equal("critical gateway-no-listener", FormatKinds(closed, closed));
        Assert.Equal(
            "n/edge: lacks mesh:read",
            Assert.Single(CallSteps.CheckProxies("edge", [instance], [closed], Now)).Detail
        );
    }

    [Theory]
    [InlineData(365, 29, "")]
    [InlineData(365, 27, "warning gateway-certificate")]
    [InlineData(6, 3, "")]
    [InlineData(6, 1, "warning gateway-certificate")]
    [InlineData(365, -1, "critical gateway-certificate")]
    public void Certificate_is_reported_before_it_expires(int lifeDays, int daysLeft, string found)
    {
        var certificate = new GatewayCertificate
        {
            NotBefore = GoTime.From(Now.AddDays(daysLeft - lifeDays)),
            NotAfter = GoTime.From(Now.AddDays(daysLeft)),
        };

        Assert.Equal(found, FormatKinds(Healthy with { Certificate = certificate }));
    }

    private static string FormatKinds(params ProxyStatus[] proxies) =>
        string.Join(", ", MeshFindings.CheckProxies(proxies, Now).Select(static it => $"{it.Severity} {it.Kind}"));
}
