using Envoy.Config.Cluster.V3;
using Envoy.Config.Listener.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Google.Protobuf;
using Praetor.Model.Catalog;
using Praetor.TestKit;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.EnvoyExtensions;

/// <summary>
/// Goal: no extension makes the renderer throw or vary, or changes TLS, the intentions or the normalization of paths.
/// Method: random choices of arguments, of which many are invalid; the result is compared with that of the same proxy
/// without extensions.
/// </summary>
public sealed class RandomExtensionTests
{
    private const string Direction = "'<inbound|outbound>'";
    private const string Value =
        "<1|5|5|0|-1|0.5|1e30|true|'x'|'RANDOM'|['h']|[null]|{}|{'seconds':3}|{'seconds':9e18}|{'x':null}>";
    private const string Target =
        "{<'URI':'localhost:1'|'URI':'[::1]:0'|'URI':'host:1'|'Service':{'Name':'a'}|'Service':{'Name':'z'}>,'Timeout':'<||1s|-1s|x>'}";

    private const string Patch = $$"""
        {'Op':'add','Value':{{Value}},'ResourceFilter':{'TrafficDirection':{{Direction}},<'ResourceType':'cluster'},'Path':'/connect_timeout|'ResourceType':'cluster'},'Path':'/lb_policy|'ResourceType':'cluster'},'Path':'/transport_socket|'ResourceType':'cluster'},'Path':'/circuit_breakers/thresholds|'ResourceType':'listener'},'Path':'/tcp_backlog_size|'ResourceType':'listener'},'Path':'/filter_chains|'ResourceType':'cluster-load-assignment'},'Path':'/policy/overprovisioning_factor><|||/|/seconds|/value>'}
        """;

    private const string Registration = $$"""
        {'Kind':'connect-proxy','ID':'p','Service':'p','Port':21000,'Proxy':{'DestinationServiceName':'web','LocalServicePort':80,
         'Mode':'<|transparent>','Config':{'protocol':'<http|grpc|tcp>'},
         'Upstreams':[{'DestinationName':'a','LocalBindPort':1,'Config':{'protocol':'<http|tcp>'} }],
         'EnvoyExtensions':[
          {'Name':'builtin/property-override','Arguments':{'Patches':[{{Patch}}]} },
          {'Name':'builtin/property-override','Arguments':{'Patches':[{{Patch}}]} },
          {'Name':'builtin/<lua|aws/lambda|>','EnvoyVersion':'<||~|1..2|99999999999999999999>','Arguments':{'Listener':{{Direction}},'Script':{{Value}} } },
          {'Name':'builtin/ext-authz','Required':<false|false|false|true>,'Arguments':{'ListenerType':{{Direction}},
           'InsertOptions':{'Location':'<|First|Last|BeforeFirstMatch|x>','FilterName':'<|envoy.filters.http.rbac|envoy.filters.network.rbac>'},
           'Config':{'StatusOnError':<503|503|7>,'<Grpc|Http>Service':{'Target':{{Target}},'AuthorizationRequest':{'AllowedHeaders':[{'SafeRegex':'<|a|(>'}]} } } } },
          {'Name':'builtin/wasm','Arguments':{'Protocol':'<tcp|http>','ListenerType':{{Direction}},
           'PluginConfig':{'VmConfig':{'Code':{'Remote':{'HttpURI':{'URI':'u','Service':{'Name':'<a|z>'} },'SHA256':'s','RetryPolicy':{'NumRetries':{{Value}} } } } } } } },
          {'Name':'builtin/otel-access-logging','Arguments':{'ListenerType':{{Direction}},'Config':{'GrpcService':{'Target':{{Target}} },'Attributes':{'k':<'v'|null|1>},'BufferSizeBytes':{{Value}} } } },
          {'Name':'builtin/fault-injection','Arguments':{'ListenerType':{{Direction}},'Config':{'Delay':{'Duration':'<1s|1s|0>','Percentage':{{Value}} } } } }]} }
        """;

    [Fact]
    public void No_extension_makes_rendering_throw_or_nondeterministic_or_weakens_the_proxy()
    {
        var (keys, changed) = (new GivenNodes([]), 0);
        foreach (var seed in TestSeeds.Range(0, 120))
        {
            var service = GivenNodes.Choose<NodeService>(Registration, new Random(seed));
            service = service with { Proxy = service.Proxy with { MutualTlsMode = seed % 2 == 0 ? "permissive" : "" } };

            var extended = Render(service);

            Assert.True(extended.IsSameAs(Render(service)), $"seed {seed}");
            var plain = Render(service with { Proxy = service.Proxy with { EnvoyExtensions = null } });
            Assert.Equal(CollectProtection(plain), CollectProtection(extended));
            changed += extended.IsSameAs(plain) ? 0 : 1;
        }

        Assert.True(TestSeeds.IsShifted || changed > 50, $"Only {changed} proxies were changed.");

        ResourceSet Render(NodeService service) =>
            Assert.IsType<ResourceSet>(
                keys.ResolveState(
                    new ProxyResources(new ProxyRegistration(service)) { EnvoyVersion = new(1, 26, 0) }
                ).Value
            );
    }

    /// <summary>
    /// All transport sockets, and of the public listener the first filter and whether it normalizes paths.
    /// </summary>
    private static List<object?> CollectProtection(ResourceSet resources)
    {
        var sockets = resources[ResourceType.Cluster]
            .Values.Select(it => Cluster.Parser.ParseFrom(it.Message.Resource.Value).TransportSocket);
        var listener = resources[ResourceType.Listener]["public_listener:0.0.0.0:21000"];
        var chain = Listener.Parser.ParseFrom(listener.Message.Resource.Value).FilterChains[0];
        var manager = ListenerStyle.ManagerIn(chain)?.TypedConfig.Unpack<HttpConnectionManager>();
        IMessage first = manager is null
            ? chain.Filters[0]
            : manager.HttpFilters.First(it => !it.Name.Contains(".grpc_", StringComparison.Ordinal));
        return [.. sockets.Where(it => it is not null), chain.TransportSocket, first, manager?.NormalizePath];
    }
}
