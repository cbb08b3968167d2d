using Praetor.Certificates.Connections;
using Praetor.Proxy.Tests.Loopback;
using Xunit;
using static Praetor.Proxy.Tests.Loopback.TestCertificates;
using static Praetor.Proxy.Tests.Loopback.TestClient;

namespace Praetor.Proxy.Tests.Listeners;

/// <summary>A running proxy serves a connection only with the filter chain that matches its SNI and source.</summary>
public sealed class FilterChainSelectionTests
{
    private const string Suffix = ".default.dc1.internal." + Domain;

    [Theory]
    [InlineData("legacy" + Suffix, 200)]
    [InlineData("LEGACY" + Suffix, 200)]
    [InlineData("locked" + Suffix, Closed)]
    [InlineData("unknown" + Suffix, Closed)]
    [InlineData("a.legacy" + Suffix, Closed)]
    [InlineData("", Closed)]
    public async Task Terminating_gateway_applies_the_intentions_of_the_service_in_the_SNI(string sni, int expected)
    {
        var locked = TerminatingGateway()
            .With("filterChainMatch", $"'serverNames':['locked{Suffix}']")
            .With("RBAC", "'rules':{'action':'ALLOW'}");
        await using var proxy = await TestProxy.StartAsync(TerminatingGateway().WithFirstChainFrom(locked));
        var client = await proxy.ConnectAsync(TlsWith(For(FormatSpiffeId("api")), sni));

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync());
    }

    [Fact]
    public async Task Terminating_gateway_closes_a_connection_without_TLS()
    {
        await using var proxy = await TestProxy.StartAsync(TerminatingGateway());
        var client = await proxy.ConnectAsync(tls: null);

        await proxy.AssertOutcomeAsync(Closed, await client.GetAsync());
    }

    [Theory]
    [InlineData("api" + Suffix, 200)]
    [InlineData("unknown" + Suffix, Closed)]
    [InlineData("localhost", Closed)]
    [InlineData("", Closed)]
    public async Task Mesh_gateway_forwards_only_an_SNI_that_names_one_of_its_clusters(string sni, int expected)
    {
        var upstream = new TlsServer { Certificate = For(FormatSpiffeId("api")), ClientTrust = null };
        await using var proxy = await TestProxy.StartAsync(
            new ProxyConfig("mesh-gateway", listener: "default"),
            upstream.Options(static _ => { })
        );
        var client = await proxy.ConnectAsync(TlsWith(For(FormatSpiffeId("web")), sni));

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync());
    }

    [Theory]
    [InlineData("127.0.0.0", "/debug", 200)]
    [InlineData("10.0.0.0", "/debug", Closed)]
    [InlineData("127.0.0.0", "/admin", 404)]
    [InlineData("127.0.0.0", "/debug/../admin", 404)]
    public async Task Exposed_path_is_served_only_for_its_source_range_and_exact_path(
        string sourceRange,
        string path,
        int expected
    )
    {
        var config = new ProxyConfig("expose-checks", listener: "exposed_path_debug").With(
            "filterChainMatch",
            $"'sourcePrefixRanges':[{{'addressPrefix':'{sourceRange}','prefixLen':8}}]"
        );
        await using var proxy = await TestProxy.StartAsync(config);
        var client = await proxy.ConnectAsync(tls: null);

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync(path));
    }

    [Theory]
    [InlineData(true, 200)]
    [InlineData(false, Closed)]
    public async Task Permissive_mode_still_requires_mTLS_on_the_port_of_the_proxy(bool usesTls, int expected)
    {
        await using var proxy = await TestProxy.StartAsync(new ProxyConfig("permissive-mutual-tls"));
        var client = await proxy.ConnectAsync(usesTls ? TlsWith(For(FormatSpiffeId("api"))) : null);

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync());
    }

    private static ProxyConfig TerminatingGateway() => new("terminating-gateway-tcp", listener: "default");
}
