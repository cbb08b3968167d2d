using Praetor.Certificates.Connections;
using Praetor.Proxy.Tests.Loopback;
using Xunit;
using static Praetor.Proxy.Tests.Loopback.TestCertificates;
using static Praetor.Proxy.Tests.Loopback.TestClient;

namespace Praetor.Proxy.Tests.Resources;

/// <summary>
/// A running proxy fails closed when an update asks for a check that the proxy does not implement. It neither skips the
/// check nor keeps the previous version of the resource.
/// </summary>
public sealed class UnsupportedSecurityFieldTests
{
    private const string Lua = "{'@type':'type.googleapis.com/envoy.extensions.filters.http.lua.v3.Lua'}";

    private const string HttpInspector =
        "{'@type':'type.googleapis.com/envoy.extensions.filters.listener.http_inspector.v3.HttpInspector'}";

    [Theory]
    // The proxy ignores this field, because the field does not decide which traffic passes.
    [InlineData("Listener", "'perConnectionBufferLimitBytes':1024", null)]
    // Consul adds this filter for HTTP destinations. The proxy ignores the filter, but rejects a match that would need
    // it.
    [InlineData("Listener", "'listenerFilters':[{'typedConfig':" + HttpInspector + "}]", null)]
    [InlineData(
        "Listener",
        "'defaultFilterChain':{'filterChainMatch':{'applicationProtocols':['h2c']}}",
        "application_protocols"
    )]
    [InlineData("validationContext", "'crl':{'inlineString':'a'}", "crl")]
    [InlineData("validationContext", "'verifyCertificateHash':['00']", "verify_certificate_hash")]
    [InlineData("validationContext", "'matchSubjectAltNames':[{'exact':'a'}]", "names")]
    [InlineData("validationContext", "'trustedCa':null", "root")]
    [InlineData("DownstreamTlsContext", "'requireSni':true", "require_sni")]
    [InlineData("tlsParams", "'tlsMaximumProtocolVersion':'TLSv1_1'", "TLS before 1.2")]
    [InlineData("RBAC", "'rules':{'action':'LOG'}", "RBAC action")]
    [InlineData("RBAC", "'rules':{'action':'DENY','policies':{'a':{'principals':[{'remoteIp':{}}]}}}", "remote_ip")]
    [InlineData("RBAC", "'rules':{'action':'DENY','policies':{'a':{'condition':{}}}}", "condition")]
    [InlineData("HttpConnectionManager", "'httpFilters':[{'typedConfig':" + Lua + "}]", "Lua")]
    public async Task Listener_with_an_unsupported_check_passes_no_traffic(string message, string fields, string? fault)
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.HttpSidecar());

        var faults = proxy.Apply(ProxyConfig.HttpSidecar().With(message, fields));

        var client = await proxy.ConnectAsAsync("api");
        await AssertOutcomeAsync(proxy, await client.GetAsync(), faults, fault);
    }

    [Theory]
    [InlineData("Cluster", "'perConnectionBufferLimitBytes':1024", null)]
    [InlineData("validationContext", "'crl':{'inlineString':'a'}", "crl")]
    [InlineData("validationContext", "'verifyCertificateSpki':['AA==']", "verify_certificate_spki")]
    [InlineData("validationContext", "'matchSubjectAltNames':[{'prefix':'spiffe://'}]", "pattern")]
    [InlineData("validationContext", "'trustedCa':null", "root")]
    [InlineData("validationContext", "'customValidatorConfig':{'name':'a'}", "custom_validator_config")]
    public async Task Cluster_with_an_unsupported_check_passes_no_traffic(string message, string fields, string? fault)
    {
        var upstream = new TlsServer { Certificate = For(FormatSpiffeId("db")), ClientTrust = null };
        await using var proxy = await TestProxy.StartAsync(TcpUpstream(), upstream.Options(static _ => { }));

        var faults = proxy.Apply(TcpUpstream().With(message, fields));

        var client = await proxy.ConnectAsync(tls: null);
        await AssertOutcomeAsync(proxy, await client.GetAsync(), faults, fault);
    }

    [Fact]
    public async Task Rejected_listener_closes_its_open_connections()
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.TcpSidecar());
        var client = await proxy.ConnectAsAsync("api");
        Assert.Equal(200, await client.GetAsync());

        Assert.Single(proxy.Apply(ProxyConfig.TcpSidecar().With("DownstreamTlsContext", "'requireSni':true")));

        Assert.Equal(Closed, await client.SendAsync(""));
        Assert.Single((await proxy.StopAsync()).Requests);
    }

    private static ProxyConfig TcpUpstream() => new("upstream-tcp", listener: "db");

    /// <param name="fault">A part of the reason for the rejection. Null if the resource must be accepted.</param>
    private static async Task AssertOutcomeAsync(TestProxy proxy, int status, List<string> faults, string? fault)
    {
        await proxy.AssertOutcomeAsync(fault is null ? 200 : Closed, status);
        if (fault is null)
        {
            Assert.Empty(faults);
        }
        else
        {
            Assert.Contains(fault, Assert.Single(faults), StringComparison.Ordinal);
        }
    }
}
