using Envoy.Extensions.TransportSockets.Tls.V3;
using Google.Protobuf;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.Mesh;
using Praetor.Xds.Graph;
using Praetor.Xds.Peers;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Praetor.Xds.Secrets;
using Praetor.Xds.Tests.Gateways;
using Xunit;

namespace Praetor.Xds.Tests.Secrets;

/// <summary>The secrets and the references to them, in the shapes that Envoy 1.36 and 1.39 handle safely.</summary>
public sealed class SecretShapeTests
{
    private const string Source = "'sdsConfig':{'ads':{},'resourceApiVersion':'V3'}";
    private const string Leaf = $"'tlsParams':{{}},'tlsCertificateSdsSecretConfigs':[{{'name':'leaf:web',{Source}}}]";

    private static readonly PeerBundle East = new("east", "east.consul", "", [TestRoots.Get("east")]);

    /// <summary>With a changed config source, Envoy would wait for the secret again, and then refuse all connections.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("'xds_fetch_timeout_ms':2000")]
    public void Listener_and_cluster_name_their_secrets_with_a_constant_config_source(string config)
    {
        var sidecar = new RenderedSidecar($"'Config':{{{config}}}");

        AssertShape(
            $"{{{Leaf},'combinedValidationContext':{{'defaultValidationContext':{{'matchTypedSubjectAltNames':[{{'sanType':'URI','matcher':{{'prefix':'spiffe://'}}}}]}},"
                + $"'validationContextSdsSecretConfig':{{'name':'inbound-roots:web',{Source}}}}}}}",
            RenderedGateway.UnpackTls(sidecar.ParseListener("public_listener").FilterChains[0])
        );
        AssertShape(
            $"{{{Leaf},'combinedValidationContext':{{'defaultValidationContext':{{'matchSubjectAltNames':[{{'exact':'spiffe://td.consul/ns/default/dc/dc1/svc/b'}}]}},"
                + $"'validationContextSdsSecretConfig':{{'name':'roots',{Source}}}}}}}",
            sidecar.ParseCluster("b.").TransportSocket.TypedConfig.Unpack<UpstreamTlsContext>().CommonTlsContext
        );
    }

    /// <summary>Envoy would add a matcher in a secret to the matchers of every cluster.</summary>
    [Fact]
    public void Secrets_have_only_certificates_and_no_matchers()
    {
        var sidecar = new RenderedSidecar(RenderedSidecar.Http);

        Assert.Equal(
            ["inbound-roots:web", "leaf:web", "roots"],
            sidecar.Resources[ResourceType.Secret].Keys.Order(StringComparer.Ordinal)
        );
        AssertShape(
            "{'name':'roots','validationContext':{'trustedCa':{'inlineString':'roots'}}}",
            sidecar.ParseSecret("roots")
        );
        AssertShape(
            "{'name':'inbound-roots:web','validationContext':{'trustedCa':{'inlineString':'roots'}}}",
            sidecar.ParseSecret("inbound-roots:web")
        );
        AssertShape(
            @"{'name':'leaf:web','tlsCertificate':{'certificateChain':{'inlineString':'web \n'},'privateKey':{'inlineString':'key\n'}}}",
            sidecar.ParseSecret("leaf:web")
        );
    }

    /// <summary>Envoy admits every client if the secret of a listener has no root certificates.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("\n")]
    public void Empty_secret_cannot_be_built(string empty)
    {
        Assert.Null(XdsResource.CreateEmpty(ResourceType.Secret, "roots"));
        Assert.All<Func<object>>(
            [
                () => SecretContent.FromRoots(empty),
                () => SecretContent.FromRoots(new TrustRoots("td.consul", empty), TrustedPeers.None),
                () =>
                    SecretContent.FromRoots(new TrustRoots("td.consul", "roots"), new([East with { Roots = [empty] }])),
                () => SecretContent.FromCertificate((empty, "key")),
                () => SecretContent.FromCertificate(("certificate", empty)),
                () => SecretContent.FromFiles((empty, "/key")),
            ],
            it => Assert.Throws<RenderException>(it)
        );
    }

    /// <summary>Envoy would reject the secret, and then every listener that names it.</summary>
    [Theory]
    [InlineData("no certificate\n")]
    [InlineData("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n")]
    public void Peer_with_a_malformed_root_certificate_is_left_out(string malformed)
    {
        PeerBundle[] bundles = [East, new("west", "west.consul", "", [TestRoots.Get("west"), malformed])];
        var sidecar = new RenderedSidecar("'Mode':''") { Peers = it => it is CallerBundlesQuery ? bundles : null };

        var validator = sidecar.ParseSecret("inbound-roots:web").ValidationContext.CustomValidatorConfig;

        Assert.Equal(
            ["east.consul", "td.consul"],
            validator.TypedConfig.Unpack<SPIFFECertValidatorConfig>().TrustDomains.Select(it => it.Name)
        );
        Assert.Contains(sidecar.State.Notes, it => it.Contains("\"west\" are not trusted", StringComparison.Ordinal));
    }

    [Fact]
    public void Text_around_a_root_certificate_does_not_reach_the_proxy() =>
        Assert.Equal(
            TestRoots.Get("east"),
            CertificatePem.Normalize(
                $"  {TestRoots.Get("east")}-----BEGIN CERTIFICATE-----\n!\n-----END CERTIFICATE-----"
            )
        );

    [Fact]
    public void Malformed_leaf_certificate_fails_its_query()
    {
        var leaf = new IssuedCert { CertPEM = TestRoots.Get("web"), ModifyIndex = 2 };

        Assert.True(ServiceLeafQuery.ToResult(leaf, lastIndex: 1).TryGet(out _, out _));
        Assert.False(ServiceLeafQuery.ToResult(leaf with { CertPEM = "malformed" }, lastIndex: 1).TryGet(out _, out _));
    }

    [Theory]
    [InlineData("tcp")]
    [InlineData("http")]
    [InlineData("grpc")]
    public void First_peer_changes_only_the_secret_of_the_listener(string protocol)
    {
        var config = $"'Config':{{'protocol':'{protocol}'}}";
        var before = new RenderedSidecar(config).Resources;
        var after = new RenderedSidecar(config)
        {
            Peers = it => it is CallerBundlesQuery ? new[] { East } : null,
        }.Resources;

        Assert.Equal(
            ["inbound-roots:web"],
            ResourceTypes.All.SelectMany(type => after[type].Values.Except(before[type].Values)).Select(it => it.Name)
        );
    }

    [Fact]
    public void Listener_is_not_rendered_before_its_secrets_can_be()
    {
        var proxy = RenderedSidecar.Json<NodeService>(
            "{'Kind':'connect-proxy','Port':1,'Proxy':{'DestinationServiceName':'web'}}"
        );

        Assert.All<Func<NodeKey, bool>>(
            [it => it is ServiceLeafQuery, it => it is RootsQuery],
            denies =>
                Assert.True(
                    new GivenNodes([]) { Denies = denies }
                        .ResolveState(new ProxyResources(new(proxy)))
                        .IsWaiting
                )
        );
    }

    [Fact]
    public void Built_in_proxy_gets_the_same_certificates_inline()
    {
        var envoy = new RenderedSidecar("'Mode':''");
        var builtIn = new RenderedSidecar("'Mode':''") { CertificateForm = CertificateForm.Inline };

        var tls = RenderedGateway.UnpackTls(builtIn.ParseListener("public_listener").FilterChains[0]);

        Assert.Empty(builtIn.Resources[ResourceType.Secret]);
        Assert.Equal(envoy.ParseSecret("leaf:web").TlsCertificate, Assert.Single(tls.TlsCertificates));
        Assert.Equal(envoy.ParseSecret("inbound-roots:web").ValidationContext, tls.ValidationContext);
    }

    /// <summary>Bug: the fetch timeout changed the config source, and the gateway lost its certificate.</summary>
    [Theory]
    [InlineData("roots")]
    [InlineData("leaf:gw")]
    public void File_certificate_has_a_name_of_its_own_and_a_constant_config_source(string name)
    {
        var listener =
            $"{{'Name':'l','Port':1,'Protocol':'tcp','TLS':{{'Certificates':[{{'Kind':'file-system-certificate','Name':'{name}'}}]}}}}";
        ConfigEntry[] entries =
        [
            RenderedGateway.Entry<ApiGateway>(ConfigEntryKinds.ApiGateway, $"{{'Name':'gw','Listeners':[{listener}]}}"),
            RenderedGateway.Entry<BoundApiGateway>(
                ConfigEntryKinds.BoundApiGateway,
                "{'Name':'gw','Listeners':[{'Name':'l','Routes':[{'Kind':'tcp-route','Name':'r'}]}]}"
            ),
            RenderedGateway.Entry<TcpRoute>(ConfigEntryKinds.TcpRoute, "{'Name':'r','Services':[{'Name':'a'}]}"),
            RenderedGateway.Entry<FileSystemCertificate>(
                ConfigEntryKinds.FileSystemCertificate,
                $"{{'Name':'{name}','Certificate':'/c','PrivateKey':'/k'}}"
            ),
        ];
        var config = new Dictionary<string, object?> { ["xds_fetch_timeout_ms"] = "2000" };

        var gateway = new RenderedGateway(ServiceKinds.ApiGateway, new GivenNodes(entries), config: config);

        AssertShape(
            $"{{'name':'file-system-certificate:{name}',{Source}}}",
            Assert.Single(
                RenderedGateway.UnpackTls(gateway.Listeners[0].FilterChains[0]).TlsCertificateSdsSecretConfigs
            )
        );
        Assert.Equal(3, gateway.Secrets.Count);
        Assert.NotNull(gateway.Clusters[0].EdsClusterConfig.EdsConfig.InitialFetchTimeout);
    }

    private static void AssertShape<T>(string json, T sent)
        where T : IMessage, new() => Assert.Equal(JsonParser.Default.Parse<T>(json.Replace('\'', '"')), sent);
}
