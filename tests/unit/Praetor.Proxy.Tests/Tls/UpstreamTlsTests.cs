using System.Net.Security;
using System.Security.Authentication;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;
using Praetor.Proxy.Tests.Loopback;
using Xunit;
using static Praetor.Proxy.Tests.Loopback.TestCertificates;
using static Praetor.Proxy.Tests.Loopback.TestClient;

namespace Praetor.Proxy.Tests.Tls;

/// <summary>A running proxy sends nothing to an upstream before it has verified the upstream's identity.</summary>
public sealed class UpstreamTlsTests
{
    private const string Services = "spiffe://" + Domain + "/ns/default/dc/dc1/svc/";
    private const string WrongName = "instead of " + Services + "db";

    [Theory]
    [InlineData(Services + "db", Leaf.Valid, 200, "")]
    [InlineData(Services + "db", Leaf.WithIntermediate, 200, "")]
    [InlineData(Services + "other", Leaf.Valid, Closed, WrongName)]
    [InlineData(Services + "other", Leaf.WithIntermediate, Closed, WrongName)]
    [InlineData(Services + "db-2", Leaf.Valid, Closed, WrongName)]
    [InlineData("spiffe://" + Domain + "/ns/default/dc/dc2/svc/db", Leaf.Valid, Closed, WrongName)]
    [InlineData("spiffe://" + PeerDomain + "/ns/default/dc/dc1/svc/db", Leaf.Valid, Closed, WrongName)]
    // A certificate must have exactly one identity.
    [InlineData(Services + "db " + Services + "other", Leaf.Valid, Closed, WrongName)]
    [InlineData(Services + "other " + Services + "db", Leaf.Valid, Closed, WrongName)]
    // A DNS name that equals the SNI does not replace the SPIFFE ID.
    [InlineData("db.default.dc1.internal." + Domain, Leaf.Valid, Closed, WrongName)]
    [InlineData(Services + "db", Leaf.IntermediateNotSent, Closed, "unknown authority")]
    [InlineData(Services + "db", Leaf.ForeignCA, Closed, "unknown authority")]
    [InlineData(Services + "db", Leaf.ForeignCAWithItsRoot, Closed, "unknown authority")]
    [InlineData(Services + "db", Leaf.Expired, Closed, "expired or is not yet valid")]
    [InlineData(Services + "db", Leaf.OnlyForCodeSigning, Closed, "key usage")]
    public async Task TCP_upstream_needs_a_valid_certificate_with_the_expected_SPIFFE_ID(
        string name,
        Leaf leaf,
        int expected,
        string cause
    )
    {
        await using var proxy = await TestProxy.StartAsync(TcpUpstream(), UpstreamWith(For(name, leaf)));

        await AssertOutcomeAsync(proxy, expected);
        proxy.AssertLogged(cause);
    }

    [Theory]
    [InlineData("api", Leaf.Valid, 200)]
    [InlineData("other", Leaf.Valid, 503)]
    [InlineData("api", Leaf.ForeignCA, 503)]
    public async Task HTTP_upstream_is_verified_in_the_same_way(string service, Leaf leaf, int expected)
    {
        await using var proxy = await TestProxy.StartAsync(
            new ProxyConfig("upstream-http", listener: "api"),
            UpstreamWith(For(FormatSpiffeId(service), leaf))
        );

        await AssertOutcomeAsync(proxy, expected);
    }

    [Theory]
    [InlineData("db.example", 200)]
    [InlineData("other.example", Closed)]
    public async Task Upstream_outside_the_mesh_needs_the_expected_DNS_name(string name, int expected)
    {
        var config = TcpUpstream().With("validationContext", "'matchSubjectAltNames':[{'exact':'db.example'}]");
        await using var proxy = await TestProxy.StartAsync(config, UpstreamWith(For(name)));

        await AssertOutcomeAsync(proxy, expected);
    }

    [Theory]
    [InlineData("TLSv1_2", 200)]
    [InlineData("TLSv1_3", Closed)]
    public async Task Upstream_must_support_the_minimum_TLS_version(string versionMin, int expected)
    {
        var upstream = UpstreamWith(For(FormatSpiffeId("db")));
#pragma warning disable CA5398 // The upstream must offer exactly one version.
        upstream.EnabledSslProtocols = SslProtocols.Tls12;
#pragma warning restore CA5398
        var config = TcpUpstream().With("tlsParams", $"'tlsMinimumProtocolVersion':'{versionMin}'");
        await using var proxy = await TestProxy.StartAsync(config, upstream);

        await AssertOutcomeAsync(proxy, expected);
    }

    private static ProxyConfig TcpUpstream() => new("upstream-tcp", listener: "db");

    /// <summary>The upstream requires mTLS, so an accepted row also proves that the proxy authenticates.</summary>
    private static SslServerAuthenticationOptions UpstreamWith(OwnCertificate certificate) =>
        new TlsServer { Certificate = certificate, ClientTrust = CertificateTrust.FromPem(GetRootPem(Domain)) }.Options(
            static _ => { }
        );

    /// <summary>A rejected upstream sees the handshake, but must not receive a byte after it.</summary>
    private static async Task AssertOutcomeAsync(TestProxy proxy, int expected)
    {
        var client = await proxy.ConnectAsync(tls: null);

        Assert.Equal(expected, await client.GetAsync());
        var received = await proxy.StopAsync();
        Assert.Equal((1, expected == 200 ? 1 : 0), (received.Connections, received.Requests.Count));
    }
}
