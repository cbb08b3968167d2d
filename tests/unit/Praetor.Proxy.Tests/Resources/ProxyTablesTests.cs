using System.Net;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Route.V3;
using Envoy.Service.Discovery.V3;
using Google.Protobuf;
using Microsoft.AspNetCore.Http;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Routes;
using Praetor.Proxy.Sources;
using Xunit;

namespace Praetor.Proxy.Tests.Resources;

public sealed class ProxyTablesTests
{
    private const string Address = "'address':{'socketAddress':{'address':'127.0.0.1','portValue':1}}";

    private readonly TestTables _proxy = new();

    [Fact]
    public void Rejected_listener_also_removes_its_last_valid_version()
    {
        Assert.Null(_proxy.Put<Listener>("public", $"{{{Address}}}"));

        var fault = _proxy.Put<Listener>("public", $"{{{Address},'filterChains':[{{'useProxyProto':true}}]}}");

        Assert.Equal("public: FilterChain.use_proxy_proto is not implemented by the built-in proxy", fault);
        Assert.Empty(_proxy.Tables.Listeners);
    }

    [Fact]
    public void Endless_device_file_is_read_as_empty()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "It has no such device.");

        Assert.Empty(EnvoyValues.ReadText(new() { Filename = "/dev/zero" }));
    }

    [Fact]
    public void Field_of_a_newer_Envoy_is_rejected()
    {
        // Field 1000 with the value 1.
        var listener = Listener.Parser.ParseFrom([
            .. TestTables.Json.Parse<Listener>($"{{{Address}}}".Replace('\'', '"')).ToByteArray(),
            0xc0,
            0x3e,
            0x01,
        ]);

        Assert.Contains("a field of a newer Envoy", _proxy.Put("public", listener), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("'route':{'cluster':'a','prefixRewrite':'/a HTTP/1.1'}")]
    [InlineData("'route':{'cluster':'a'},'requestHeadersToRemove':['Content-Length']")]
    [InlineData("'route':{'cluster':'a'},'requestHeadersToAdd':[{'header':{'key':'a: b\\r\\nc'}}]")]
    [InlineData("'directResponse':{'status':500},'requestHeadersToRemove':['Content-Length']")]
    public async Task Route_that_would_allow_request_splitting_fails_without_affecting_other_routes(string action)
    {
        Assert.Equal([500, null], await StatusesAsync($"{{'match':{{'prefix':'/bad'}},{action}}}", "/bad", "/good"));
        Assert.Contains(
            _proxy.Log.Lines,
            static it => it.Text.StartsWith("Rejected a route", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Route_with_an_invalid_match_lets_no_request_reach_a_later_one() =>
        Assert.Equal(
            [500],
            await StatusesAsync("{'match':{'safeRegex':{'regex':'a)|(b'}},'route':{'cluster':'a'}}", "/good")
        );

    [Theory]
    [InlineData("10.0.0.1:80", null, "exact")]
    [InlineData("10.0.0.2:80", null, "range")]
    [InlineData("10.0.0.1:443", "a.test", "name")]
    [InlineData("10.0.0.1:443", "b.a.test", "wildcard")]
    [InlineData("10.0.0.1:443", null, "plain")]
    [InlineData("10.0.0.1:443", "other", "default")]
    [InlineData("10.0.0.1:1", null, "local")]
    [InlineData("10.0.0.1:2", null, "default")]
    [InlineData("11.0.0.1:80", null, "default")]
    public void Filter_chain_is_chosen_by_port_address_SNI_transport_and_source_without_backtracking(
        string destination,
        string? serverName,
        string cluster
    )
    {
        static string Chain(string match, string cluster) =>
            $"{{'filterChainMatch':{{{match}}},'filters':[{{'typedConfig':{{'@type':'type.googleapis.com/envoy.extensions.filters.network.tcp_proxy.v3.TcpProxy','cluster':'{cluster}'}}}}]}}";
        string[] chains =
        [
            Chain("'prefixRanges':[{'addressPrefix':'10.0.0.0','prefixLen':8}]", "range"),
            Chain("'prefixRanges':[{'addressPrefix':'10.0.0.1','prefixLen':32}]", "exact"),
            Chain("'destinationPort':443,'serverNames':['*.test']", "wildcard"),
            Chain("'destinationPort':443,'serverNames':['A.test']", "name"),
            Chain("'destinationPort':443,'transportProtocol':'raw_buffer'", "plain"),
            Chain("'destinationPort':1,'sourcePrefixRanges':[{'addressPrefix':'127.0.0.1','prefixLen':8}]", "local"),
            Chain("'destinationPort':2,'sourcePrefixRanges':[{'addressPrefix':'127.0.0.1','prefixLen':32}]", "agent"),
        ];
        Assert.Null(
            _proxy.Put<Listener>(
                "all",
                $"{{{Address},'filterChains':[{string.Join(',', chains)}],'defaultFilterChain':{Chain("", "default")}}}"
            )
        );

        Assert.Equal(
            cluster,
            _proxy
                .Tables.Listeners.Values.Single()
                .FindChain(IPEndPoint.Parse(destination), serverName, IPEndPoint.Parse("127.0.0.9:1"))
                ?.Tcp?.ChooseCluster(null)
        );
    }

    [Fact]
    public void Session_subscribes_to_the_endpoints_of_its_clusters_and_a_second_session_sends_the_known_versions()
    {
        var first = new DeltaClientSession(_proxy.Tables);
        Assert.Equal([TypeUrls.Clusters, TypeUrls.Listeners], first.Begin(new()).Select(static it => it.TypeUrl));
        Resource[] clusters =
        [
            .. "ab".Select(static name =>
                TestTables.BuildResource(
                    $"{name}",
                    new Cluster { Name = $"{name}", Type = Cluster.Types.DiscoveryType.Eds }
                )
            ),
        ];

        var added = first.Take(
            new()
            {
                TypeUrl = TypeUrls.Clusters,
                Nonce = "1",
                Resources = { clusters },
            }
        );
        var removed = first.Take(new() { TypeUrl = TypeUrls.Clusters, RemovedResources = { "a" } });
        var again = new DeltaClientSession(_proxy.Tables).Begin(new());

        Assert.Equal(["a", "b"], added[0].ResourceNamesSubscribe);
        Assert.Equal(("1", null), (added[1].ResponseNonce, added[1].ErrorDetail));
        Assert.Equal(["a"], removed[0].ResourceNamesUnsubscribe);
        Assert.Equal(KeyValuePair.Create("b", "b-1"), Assert.Single(again[0].InitialResourceVersions));
        Assert.Equal(["b"], again[1].ResourceNamesSubscribe);
    }

    /// <summary>What the proxy returns itself for each path, with this route before one that takes all.</summary>
    private async Task<List<int?>> StatusesAsync(string route, params string[] paths)
    {
        Assert.Null(
            _proxy.Put<RouteConfiguration>(
                "api",
                $"{{'virtualHosts':[{{'domains':['*'],'routes':[{route},{{'match':{{'prefix':'/'}},'route':{{'cluster':'b'}}}}]}}]}}"
            )
        );
        var routes = await _proxy.Tables.FindRoutesAsync("api", CancellationToken.None);
        return
        [
            .. paths.Select(path =>
                Assert
                    .IsType<RouteEntry>(
                        routes?.Find(new RequestAttributes("GET", path, new HeaderDictionary { ["host"] = "a" }))
                    )
                    .Reply?.Status
            ),
        ];
    }
}
