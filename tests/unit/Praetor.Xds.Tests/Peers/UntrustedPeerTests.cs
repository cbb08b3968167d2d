using Envoy.Config.Cluster.V3;
using Envoy.Config.Listener.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Tests.Gateways;
using Xunit;

namespace Praetor.Xds.Tests.Peers;

/// <summary>
/// What no recording shows: peers that claim what is not theirs, peers that are missing, and host names.
/// </summary>
public sealed class UntrustedPeerTests
{
    private const string EastName = "db.default.default.us.external.east.consul";
    private const string EastId = "spiffe://east.consul/ns/default/dc/dc1/svc/db";

    private static readonly PeerBundle East = new("east", "east.consul", "", [TestRoots.Get("east")]);
    private static readonly PeerBundle West = new("west", "west.consul", "", [TestRoots.Get("west")]);

    private static readonly ConfigEntry Redirect = RenderedGateway.Entry<ServiceResolver>(
        ConfigEntryKinds.ServiceResolver,
        "{'Name':'b','Redirect':{'Service':'db','Peer':'east'}}"
    );

    [Theory]
    [InlineData("west.consul", "west", "east.consul=east west.consul=west")]
    [InlineData("td.consul", "west", "east.consul=east")]
    [InlineData("tdxconsul", "west", "east.consul=east")]
    [InlineData("td", "west", "east.consul=east")]
    [InlineData("east-consul", "west", "east.consul=east")]
    [InlineData(".........", "west", "east.consul=east")]
    [InlineData(".*", "west", "east.consul=east")]
    [InlineData("east.consul", "west", "")]
    [InlineData("east.consul", "east", "east.consul=east")]
    public void Peer_is_trusted_only_for_its_own_trust_domain(string domain, string root, string trusted)
    {
        PeerBundle[] bundles =
        [
            East,
            new("west", domain, "", [.. new[] { "west", root }.Distinct().Select(TestRoots.Get)]),
        ];
        var sidecar = new RenderedSidecar("'Mode':''") { Peers = it => it is CallerBundlesQuery ? bundles : null };

        Assert.Equal(
            trusted,
            PeersTrustedBy(sidecar.ParseListener("public_listener").FilterChains[0], sidecar.ParseSecret)
        );
    }

    [Fact]
    public void Gateway_accepts_for_an_HTTP_service_only_the_peers_to_which_it_is_exported()
    {
        var gateway = MeshGateway(
            it =>
                it switch
                {
                    ExportsQuery => (ServiceKey[])[new("a", "east"), new("b", "east"), new("b", "west")],
                    CallerBundlesQuery => (PeerBundle[])[East, West],
                    _ => null,
                },
            RenderedGateway.AllHttp
        );

        Assert.Equal(
            ["east.consul=east", "east.consul=east west.consul=west"],
            gateway
                .Listeners[0]
                .FilterChains.Take(2)
                .Select(chain => PeersTrustedBy(chain, name => gateway.Secrets.Single(it => it.Name == name)))
        );
    }

    /// <summary>
    /// Bug: with its own token, an exported service could name a peer's service as the client of its requests.
    /// </summary>
    [Theory]
    [InlineData("X-Forwarded-Client-Cert")]
    [InlineData("x_forwarded_client_cert")]
    [InlineData("x-forwarded-client-cert ")]
    [InlineData("x-forwarded-client-cert:By=x")]
    [InlineData("Connection")]
    [InlineData("Content-Length")]
    [InlineData("Transfer-Encoding")]
    public void Exported_routes_and_splits_cannot_change_the_identity_header(string header)
    {
        var changes =
            $"'RequestHeaders':{{'Set':{{'{header}':'1','x-set':'1'}},'Add':{{'{header}':'1'}},'Remove':['{header}','x-gone']}}";
        var gateway = MeshGateway(
            it => it is ExportsQuery ? (ServiceKey[])[new("a", "east")] : null,
            RenderedGateway.AllHttp,
            RenderedGateway.Entry<ServiceRouter>(
                ConfigEntryKinds.ServiceRouter,
                $"{{'Name':'a','Routes':[{{'Destination':{{'Service':'a',{changes} }} }}]}}"
            ),
            RenderedGateway.Entry<ServiceSplitter>(
                ConfigEntryKinds.ServiceSplitter,
                $"{{'Name':'a','Splits':[{{'Weight':100,'Service':'b',{changes} }}]}}"
            )
        );

        var route = gateway.Routes.Single().VirtualHosts[0].Routes[0];
        var split = route.Route_.WeightedClusters.Clusters.Single();
        Assert.Equal(
            ["x-set", "x-set"],
            route.RequestHeadersToAdd.Concat(split.RequestHeadersToAdd).Select(it => it.Header.Key)
        );
        Assert.Equal(["x-gone", "x-gone"], route.RequestHeadersToRemove.Concat(split.RequestHeadersToRemove));
        Assert.Contains("does not change the request header", gateway.Notes, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("http", "http", "http/1.1")]
    [InlineData("http", "grpc", "h2 http/1.1")]
    [InlineData("", "http", "")]
    public void HTTP_mesh_gateway_advertises_the_protocol_of_the_exported_service_by_ALPN(
        string own,
        string protocol,
        string offered
    )
    {
        var defaults = RenderedGateway.Entry<ServiceDefaults>(
            ConfigEntryKinds.ServiceDefaults,
            $"{{'Name':'a','Protocol':'{protocol}'}}"
        );
        var keys = new GivenNodes([defaults])
        {
            Peers = it => it is ExportsQuery ? (ServiceKey[])[new("a", "east")] : null,
        };
        var service = RenderedSidecar.Json<NodeService>(
            $$"""{'Kind':'mesh-gateway','ID':'gw','Service':'gw','Port':8443,'Proxy':{'Config':{'protocol':'{{own}}'} } }"""
        );
        var gateway = new RenderedGateway(
            keys.ResolveState(new Xds.Resources.ProxyResources(new ProxyRegistration(service)))
        );

        Assert.Equal(
            offered,
            string.Join(' ', RenderedGateway.UnpackTls(gateway.Listeners[0].FilterChains[0]).AlpnProtocols)
        );
    }

    [Fact]
    public void Gateway_without_its_leaf_leaves_out_only_the_exported_HTTP_services()
    {
        var http = RenderedGateway.Entry<ServiceDefaults>(
            ConfigEntryKinds.ServiceDefaults,
            "{'Name':'a','Protocol':'http'}"
        );
        var keys = new GivenNodes([http])
        {
            Peers = it => it is ExportsQuery ? (ServiceKey[])[new("a", "east"), new("b", "east")] : null,
            Denies = it => it is MeshGatewayLeafQuery,
        };
        var gateway = new RenderedGateway(ServiceKinds.MeshGateway, keys);

        Assert.Equal(["b.default.default.east.external.td.consul", "*.dc2.internal.td.consul"], ListNames(gateway));
        Assert.Contains("the leaf certificate of mesh gateways", gateway.Notes, StringComparison.Ordinal);
    }

    [Fact]
    public void Peer_cannot_redirect_traffic_to_a_local_service_with_a_forged_SNI()
    {
        const string Local = "a.default.dc1.internal.td.consul";
        var peers = Importing("10.0.0.9", new(Local, ["spiffe://td.consul/ns/default/dc/dc1/svc/a"], ""));

        var tls = UnpackTls(
            new RenderedSidecar("'Mode':''", Redirect) { Peers = peers }.ParseCluster("db.default.east")
        );

        Assert.Equal("", tls.Sni);
        Assert.Equal(
            "spiffe://east.consul",
            Assert
                .Single(tls.CommonTlsContext.CombinedValidationContext.DefaultValidationContext.MatchSubjectAltNames)
                .Exact
        );
        Assert.DoesNotContain(MeshGateway(peers).Clusters, it => it.Name == Local);
    }

    [Fact]
    public void Gateway_of_a_peer_is_reached_by_its_host_name()
    {
        var peers = Importing("gateway.east.test", new(EastName, [EastId], ""));
        var sidecar = new RenderedSidecar("'Mode':''", Redirect) { Peers = peers };
        var atSidecar = sidecar.ParseCluster("db.default.east");
        var roots = UnpackTls(
            atSidecar
        ).CommonTlsContext.CombinedValidationContext.ValidationContextSdsSecretConfig.Name;

        Assert.Equal(
            (EastName, East.Pem),
            (UnpackTls(atSidecar).Sni, sidecar.ParseSecret(roots).ValidationContext.TrustedCa.InlineString)
        );
        Assert.All(
            [atSidecar, MeshGateway(peers).Clusters.Single(it => it.Name == EastName)],
            it => Assert.Equal("gateway.east.test", GetHost(it))
        );
    }

    [Fact]
    public void Redirect_to_a_missing_peer_leads_to_a_cluster_without_endpoints()
    {
        var sidecar = new RenderedSidecar("'Mode':''", Redirect);

        Assert.Empty(sidecar.ParseCluster("db.default.east").LoadAssignment.Endpoints);
        Assert.Contains(
            sidecar.State.Notes,
            it => it.Contains("has sent no usable root certificates", StringComparison.Ordinal)
        );
        Assert.False(sidecar.State.IsPartial);
    }

    [Fact]
    public void Mesh_gateway_routes_peering_streams_only_for_peering_server_SNI_names()
    {
        DialedServer[] servers =
        [
            new("a.default.dc1.internal.td.consul", "10.0.0.9:1"),
            new("server.dc1.peering.east.consul", "gateway.east.test:443"),
            new("server.dc1.peering.td.consul", "10.0.0.9:1"),
            new("server.dc1.peering.west.consul", "[2001:db8::1]:443"),
        ];
        var gateway = MeshGateway(
            it => it is DialedServersQuery ? servers : null,
            RenderedGateway.Entry<MeshConfig>(ConfigEntryKinds.Mesh, "{'Peering':{'PeerThroughMeshGateways':true}}")
        );

        Assert.Equal(
            ["*.dc2.internal.td.consul", servers[2].ServerName, servers[1].ServerName, servers[3].ServerName],
            ListNames(gateway)
        );
        Assert.Equal("gateway.east.test", GetHost(gateway.Clusters.Single(it => it.Name == servers[1].ServerName)));
    }

    private static Func<NodeKey, object?> Importing(string host, PeerTerms terms) =>
        query =>
            query switch
            {
                ImportsQuery => (ServiceKey[])[new("db", "east")],
                PeerBundleQuery => (PeerBundle[])[East],
                ImportedInstancesQuery => new Instances("db", "", [new() { Host = host, Port = 443 }])
                {
                    Terms = terms,
                },
                _ => null,
            };

    private static RenderedGateway MeshGateway(Func<NodeKey, object?> peers, params ConfigEntry[] entries) =>
        new(ServiceKinds.MeshGateway, new GivenNodes(entries) { Peers = peers });

    private static IEnumerable<string> ListNames(RenderedGateway gateway) =>
        gateway.Listeners[0].FilterChains.SelectMany(it => it.FilterChainMatch?.ServerNames ?? []);

    private static UpstreamTlsContext UnpackTls(Cluster cluster) =>
        cluster.TransportSocket.TypedConfig.Unpack<UpstreamTlsContext>();

    private static string GetHost(Cluster cluster)
    {
        Assert.Equal(Cluster.Types.DiscoveryType.LogicalDns, cluster.Type);
        return cluster.LoadAssignment.Endpoints[0].LbEndpoints[0].Endpoint.Address.SocketAddress.Address;
    }

    /// <summary>The trust domains with their roots, but for the own domain with the own roots.</summary>
    private static string PeersTrustedBy(FilterChain chain, Func<string, Secret> findSecret) =>
        string.Join(
            ' ',
            findSecret(RenderedGateway.UnpackTls(chain).CombinedValidationContext.ValidationContextSdsSecretConfig.Name)
                .ValidationContext.CustomValidatorConfig?.TypedConfig.Unpack<SPIFFECertValidatorConfig>()
                .TrustDomains.Select(it => $"{it.Name}={TestRoots.FindName(it.TrustBundle.InlineString)}")
                .Where(it => it != "td.consul=roots")
                ?? []
        );
}
