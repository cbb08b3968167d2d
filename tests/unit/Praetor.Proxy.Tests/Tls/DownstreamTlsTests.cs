using System.Security.Authentication;
using Praetor.Proxy.Tests.Loopback;
using Xunit;
using static Praetor.Proxy.Tests.Loopback.TestCertificates;
using static Praetor.Proxy.Tests.Loopback.TestClient;

namespace Praetor.Proxy.Tests.Tls;

/// <summary>A running proxy authenticates its clients. In these tests, the intentions allow every client.</summary>
public sealed class DownstreamTlsTests
{
    [Theory]
    [InlineData(Leaf.Valid, 200, "")]
    [InlineData(Leaf.WithIntermediate, 200, "")]
    [InlineData(Leaf.IntermediateNotSent, Closed, "unknown authority")]
    [InlineData(Leaf.ForeignCA, Closed, "unknown authority")]
    [InlineData(Leaf.ForeignCAWithItsRoot, Closed, "unknown authority")]
    [InlineData(Leaf.Expired, Closed, "expired or is not yet valid")]
    [InlineData(Leaf.NotYetValid, Closed, "expired or is not yet valid")]
    [InlineData(Leaf.OnlyForCodeSigning, Closed, "key usage")]
    public async Task Client_needs_a_valid_certificate_from_the_CA_of_the_mesh(Leaf leaf, int expected, string cause)
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.TcpSidecar());
        var client = await proxy.ConnectAsync(TlsWith(For(FormatSpiffeId("api"), leaf)));

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync());
        proxy.AssertLogged(cause);
    }

    [Theory]
    [InlineData("sidecar-no-upstreams", "spiffe://" + Domain + "/ns/default/dc/dc1/svc/api", 200)]
    [InlineData("sidecar-no-upstreams", "api.example", Closed)]
    [InlineData("sidecar-no-upstreams", null, Closed)]
    [InlineData("public-listener-http", "spiffe://" + Domain + "/ns/default/dc/dc1/svc/api", 200)]
    [InlineData("public-listener-http", "api.example", Closed)]
    [InlineData("public-listener-http", null, Closed)]
    public async Task Client_without_a_certificate_or_without_a_SPIFFE_ID_is_rejected(
        string recording,
        string? name,
        int expected
    )
    {
        await using var proxy = await TestProxy.StartAsync(new ProxyConfig(recording));
        var client = await proxy.ConnectAsync(TlsWith(name is null ? null : For(name)));

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync());
    }

    [Fact]
    public async Task Client_with_two_SPIFFE_IDs_is_rejected()
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.TcpSidecar());
        var client = await proxy.ConnectAsync(TlsWith(For($"{FormatSpiffeId("api")} {FormatSpiffeId("admin")}")));

        await proxy.AssertOutcomeAsync(Closed, await client.GetAsync());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Plain_text_or_an_oversized_ClientHello_is_rejected(bool isHello)
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.TcpSidecar());
        var client = await proxy.ConnectAsync(tls: null);

        // A TLS record with the first four bytes of a ClientHello, which announce a length of 64 KiB.
        var sending = isHello ? client.SendAsync("\x16\x03\x01\x00\x04\x01\x01\x00\x00") : client.GetAsync();

        await proxy.AssertOutcomeAsync(Closed, await sending);
    }

    [Theory]
    [InlineData(Leaf.Valid, Domain, 200)]
    [InlineData(Leaf.PeerCA, PeerDomain, 200)]
    [InlineData(Leaf.PeerCA, Domain, Closed)]
    [InlineData(Leaf.Valid, PeerDomain, Closed)]
    [InlineData(Leaf.Valid, "unknown.consul", Closed)]
    [InlineData(Leaf.ForeignCA, PeerDomain, Closed)]
    public async Task Each_CA_is_trusted_only_for_its_own_trust_domain(Leaf leaf, string domain, int expected)
    {
        await using var proxy = await TestProxy.StartAsync(ExportedService());
        var client = await proxy.ConnectAsync(TlsWith(For(FormatSpiffeId("api", domain), leaf)));

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync());
    }

    [Fact]
    public async Task Connections_of_a_peer_are_closed_when_the_service_is_no_longer_exported()
    {
        await using var proxy = await TestProxy.StartAsync(ExportedService());
        var peerTls = TlsWith(For(FormatSpiffeId("api", PeerDomain), Leaf.PeerCA));
        var peer = await proxy.ConnectAsync(peerTls);
        var local = await proxy.ConnectAsAsync("api");
        Assert.Equal(200, await peer.GetAsync());
        Assert.Equal(200, await local.GetAsync());

        Assert.Empty(proxy.Apply(ProxyConfig.TcpSidecar()));

        Assert.Equal(Closed, await peer.SendAsync(""));
        Assert.Equal(Closed, await (await proxy.ConnectAsync(peerTls)).GetAsync());
        Assert.Equal(200, await local.GetAsync());
        Assert.Equal(3, (await proxy.StopAsync()).Requests.Count);
    }

#pragma warning disable CA5398 // The client must offer exactly one version.
    [Theory]
    [InlineData("", SslProtocols.Tls12, 200)]
    [InlineData("'tlsMinimumProtocolVersion':'TLSv1_3'", SslProtocols.Tls13, 200)]
    [InlineData("'tlsMinimumProtocolVersion':'TLSv1_3'", SslProtocols.Tls12, Closed)]
    [InlineData("'tlsMaximumProtocolVersion':'TLSv1_2'", SslProtocols.Tls12, 200)]
    [InlineData("'tlsMaximumProtocolVersion':'TLSv1_2'", SslProtocols.Tls13, Closed)]
    // The proxy's certificate has an ECDSA key, so it cannot use an RSA cipher suite.
    [InlineData("'cipherSuites':['ECDHE-ECDSA-AES128-GCM-SHA256']", SslProtocols.Tls12, 200)]
    [InlineData("'cipherSuites':['ECDHE-RSA-AES128-GCM-SHA256']", SslProtocols.Tls12, Closed)]
#pragma warning restore CA5398
    public async Task Client_must_use_a_configured_TLS_version_and_cipher_suite(
        string parameters,
        SslProtocols version,
        int expected
    )
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Other systems lack TLS 1.3 or the choice of cipher suites.");
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.TcpSidecar().With("tlsParams", parameters));
        var tls = TlsWith(For(FormatSpiffeId("api")));
        tls.EnabledSslProtocols = version;
        var client = await proxy.ConnectAsync(tls);

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync());
    }

    private static ProxyConfig ExportedService() =>
        new ProxyConfig("peer-exported-service").With("RBAC", "'rules':{'action':'DENY'}");
}
