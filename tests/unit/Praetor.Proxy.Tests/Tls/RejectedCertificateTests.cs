using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Listener.V3;
using Praetor.Proxy.Listeners;
using Praetor.Proxy.Tests.Loopback;
using Praetor.Proxy.Tls;
using Xunit;

namespace Praetor.Proxy.Tests.Tls;

/// <summary>Bug: a certificate with which every handshake fails replaced a working certificate.</summary>
public sealed class RejectedCertificateTests
{
    private const string Types = "type.googleapis.com/envoy.extensions";
    private const string DenyAll =
        $"{{'typedConfig':{{'@type':'{Types}.filters.network.rbac.v3.RBAC','rules':{{}} }} }}";

    private readonly TestTables _proxy = new();

    [Fact]
    public void Listener_keeps_the_old_certificate_of_each_host_and_applies_new_intentions()
    {
        var weak = IssueWeak();
        PutListener("", ("a.test", Issue("a.test")), ("b.test", Issue("b.test")));
        var oldA = FindChain("a.test").Tls?.Identity;
        var oldB = FindChain("b.test").Tls?.Identity;

        PutListener("", ("a.test", Issue("a.test")), ("b.test", weak));
        PutListener(DenyAll, ("c.test", weak), ("b.test", weak), ("a.test", Issue("a.test")));

        Assert.NotSame(oldA, FindChain("a.test").Tls?.Identity);
        Assert.Same(oldB, FindChain("b.test").Tls?.Identity);
        Assert.NotNull(FindChain("b.test").Authorize(DownstreamIdentity.Anonymous));
        Assert.NotNull(FindChain("c.test").Tls?.Identity?.Certificate.Fault);
    }

    [Theory]
    [InlineData("client.test", true)]
    [InlineData("spiffe://other.consul/ns/default/dc/dc1/svc/admin", false)]
    public void Cluster_keeps_the_old_certificate_unless_it_has_another_URI(string oldName, bool isKept)
    {
        var weak = IssueWeak();
        var old = PutCluster(Issue(oldName));

        Assert.Equal(isKept, ReferenceEquals(old, PutCluster(weak)));
    }

    private static (string, string) Issue(string name) => TestCertificates.PemsFor(name, Leaf.Valid);

    private static (string, string) IssueWeak()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only OpenSSL rejects its own certificates.");
#pragma warning disable CA5385 // OpenSSL must reject the key at every security level.
        using var key = RSA.Create(512);
#pragma warning restore CA5385
        var request = new CertificateRequest("CN=weak", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        using var certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow, DateTimeOffset.UtcNow.AddDays(1));
        return (certificate.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem());
    }

    private void PutListener(string filter, params (string Name, (string, string) Pems)[] hosts)
    {
        var chains = hosts.Select(it =>
            $$"""
                {'filterChainMatch':{'serverNames':['{{it.Name}}']},'filters':[{{filter}}],{{Format(
                    "Downstream",
                    it.Pems
                )}} }
                """
        );
        var listener = $$"""
            {'address':{'socketAddress':{'address':'127.0.0.1','portValue':1} },'filterChains':[{{string.Join(
                ',',
                chains
            )}}]}
            """;
        Assert.Null(_proxy.Put<Listener>("public", listener));
    }

    private FilterChainTable FindChain(string host) =>
        Assert.IsType<FilterChainTable>(_proxy.Tables.Listeners.Values.Single().FindChain(null, host, null));

    private OwnIdentity? PutCluster((string, string) pems)
    {
        Assert.Null(_proxy.Put<Cluster>("db", $"{{'name':'db','type':'EDS',{Format("Upstream", pems)} }}"));
        return _proxy.Tables.FindCluster("db")?.Dialer.Tls?.Identity;
    }

    private static string Format(string direction, (string Chain, string Key) pems) =>
        $$"""
            'transportSocket':{'typedConfig':{'@type':'{{Types}}.transport_sockets.tls.v3.{{direction}}TlsContext',
              'commonTlsContext':{'tlsCertificates':[{
                'certificateChain':{'inlineString':'{{pems.Chain.ReplaceLineEndings("\\n")}}'},
                'privateKey':{'inlineString':'{{pems.Key.ReplaceLineEndings("\\n")}}'} }]} } }
            """;
}
