using Envoy.Extensions.TransportSockets.Tls.V3;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Sidecars;

/// <summary>
/// The settings that make a sidecar authenticate the other end of each connection. Traffic also flows without them.
/// </summary>
public sealed class MutualTlsTests
{
    [Theory]
    [InlineData("tcp", false)]
    [InlineData("tcp", true)]
    [InlineData("http", false)]
    [InlineData("http", true)]
    [InlineData("grpc", false)]
    public void Public_listener_requires_a_client_certificate_and_enforces_intentions(string protocol, bool hasPeer)
    {
        PeerBundle[] bundles = hasPeer ? [new("east", "east.consul", "default", [TestRoots.Get("east root")])] : [];
        var sidecar = new RenderedSidecar($"'Config':{{'protocol':'{protocol}'}}")
        {
            Peers = key => key is CallerBundlesQuery ? bundles : null,
        };

        var chain = Assert.Single(sidecar.ParseListener("public_listener").FilterChains);
        var tls = chain.TransportSocket.TypedConfig.Unpack<DownstreamTlsContext>();

        Assert.True(tls.RequireClientCertificate);
        Assert.Equal(hasPeer ? ["east root", "roots"] : ["roots"], ListRoots(sidecar, tls.CommonTlsContext));

        // The last filter forwards the traffic to the application.
        Assert.Contains("rbac", sidecar.FormatFilters("public_listener").Split(' ')[..^1]);
    }

    [Theory]
    [InlineData("a")]
    [InlineData("b")]
    public void Upstream_cluster_accepts_only_the_identity_of_its_service(string service)
    {
        var sidecar = new RenderedSidecar(RenderedSidecar.Http);
        var name = sidecar
            .Resources[ResourceType.Cluster]
            .Values.Single(it => it.Name.Contains($"{service}.default.dc1.", StringComparison.Ordinal))
            .Name;

        var tls = sidecar.ParseCluster(name).TransportSocket.TypedConfig.Unpack<UpstreamTlsContext>();

        var validation = tls.CommonTlsContext.CombinedValidationContext.DefaultValidationContext;
        Assert.Equal(["roots"], ListRoots(sidecar, tls.CommonTlsContext));
        Assert.Equal(
            $"spiffe://td.consul/ns/default/dc/dc1/svc/{service}",
            Assert.Single(validation.MatchSubjectAltNames).Exact
        );
    }

    private static IEnumerable<string> ListRoots(RenderedSidecar sidecar, CommonTlsContext tls)
    {
        var validation = sidecar
            .ParseSecret(tls.CombinedValidationContext.ValidationContextSdsSecretConfig.Name)
            .ValidationContext;
        var sources = validation.CustomValidatorConfig is { } custom
            ? custom.TypedConfig.Unpack<SPIFFECertValidatorConfig>().TrustDomains.Select(static it => it.TrustBundle)
            : [validation.TrustedCa];
        return sources.Select(static it => TestRoots.FindName(it.InlineString));
    }
}
