using Praetor.Model.Catalog;
using Praetor.Model.Proxies;
using Xunit;

namespace Praetor.Model.Tests.Catalog;

public sealed class ServiceKindRulesTests
{
    private static readonly Upstream Db = new() { DestinationName = "db", LocalBindPort = 9191 };

    public static TheoryData<Upstream, string> SecondUpstreams =>
        new()
        {
            { Db with { DestinationName = "cache", LocalBindPort = 9192 }, "" },
            { Db with { DestinationName = "cache", LocalBindAddress = "127.0.0.2" }, "" },
            // A datacenter makes another service of the same name.
            { Db with { Datacenter = "dc2", LocalBindPort = 9192 }, "" },
            { Db with { DestinationNamespace = "other", LocalBindPort = 9192 }, "" },
            { Db with { DestinationPartition = "other", LocalBindPort = 9192 }, "" },
            {
                Db with
                {
                    DestinationName = "cache",
                    LocalBindSocketPath = "cache.sock",
                },
                "upstream cannot have both a local bind port and a local socket path"
            },
            { Db with { LocalBindPort = 9192 }, "upstreams cannot contain duplicates of service:db" },
            {
                Db with
                {
                    DestinationName = "cache",
                    LocalBindAddress = "127.0.0.1",
                },
                "upstreams cannot contain duplicates by local bind address and port; \"db\" and \"cache\" are specified twice"
            },
            { Db with { DestinationName = "*", LocalBindPort = 1 }, "upstream destination name cannot be a wildcard" },
            { Db with { DestinationType = "x" }, "unknown upstream destination type: \"x\"" },
        };

    /// <summary>
    /// Bug: a request of 64 KB without a token took 1.3 GB, since each upstream on a port quoted the name of the first.
    /// </summary>
    [Fact]
    public void Error_messages_are_not_much_longer_than_the_registration()
    {
        Upstream[] upstreams = [Db with { DestinationName = new string('x', 32_000) }, .. Enumerable.Repeat(Db, 750)];
        var proxy = new NodeService
        {
            Kind = ServiceKinds.ConnectProxy,
            Proxy = new() { Upstreams = upstreams },
        };

        Assert.InRange(ServiceKindRules.ListFaults(proxy).Sum(static it => it.Length), 16_000, 64_000);
    }

    [Theory]
    [MemberData(nameof(SecondUpstreams))]
    public void Two_upstreams_need_different_names_and_different_listeners(Upstream second, string fault) =>
        Assert.Equal(
            fault.Length == 0 ? [] : [fault],
            ServiceKindRules.ListFaults(
                new NodeService
                {
                    Kind = ServiceKinds.ConnectProxy,
                    Port = 1,
                    Proxy = new ConnectProxyConfig { DestinationServiceName = "web", Upstreams = [Db, second] },
                }
            )
        );

    [Fact]
    public void Exposed_paths_need_a_path_and_distinct_listener_ports_and_an_HTTP_protocol() =>
        Assert.Equal(
            [
                "duplicate listener ports exposed",
                "protocol 'tcp' not supported for path: /c, must be http or http2",
                "expose: invalid listener port: 0",
                "expose: a path cannot be empty",
            ],
            ServiceKindRules.ListFaults(
                new NodeService
                {
                    Kind = ServiceKinds.ConnectProxy,
                    Port = 1,
                    Proxy = new ConnectProxyConfig
                    {
                        DestinationServiceName = "web",
                        Expose = new ExposeConfig
                        {
                            Paths =
                            [
                                new ExposePath { ListenerPort = 1, Path = "/a" },
                                new ExposePath { ListenerPort = 1, Path = "/b" },
                                new ExposePath
                                {
                                    ListenerPort = 2,
                                    Path = "/c",
                                    Protocol = "tcp",
                                },
                                new ExposePath { Path = "/d" },
                                new ExposePath { ListenerPort = 3 },
                            ],
                        },
                    },
                }
            )
        );

    [Fact]
    public void Protocol_of_an_exposed_path_may_be_in_upper_case()
    {
        ExposePath path = new()
        {
            Path = "/",
            ListenerPort = 1,
            Protocol = "HTTP2",
        };
        ConnectProxyConfig proxy = new()
        {
            DestinationServiceName = "web",
            Expose = new() { Paths = [path] },
        };

        Assert.Empty(
            ServiceKindRules.ListFaults(
                new()
                {
                    Kind = ServiceKinds.ConnectProxy,
                    Port = 2,
                    Proxy = proxy,
                }
            )
        );
    }

    [Fact]
    public void A_native_service_needs_a_port_and_a_zone_needs_a_region() =>
        Assert.Equal(
            ["Port or SocketPath must be set for a Connect native service.", "zone cannot be set without region"],
            ServiceKindRules.ListFaults(
                new NodeService
                {
                    Connect = new ServiceConnect { Native = true },
                    Locality = new Locality { Zone = "z" },
                }
            )
        );
}
