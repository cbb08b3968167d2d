using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Queries;
using Xunit;
using static Praetor.Xds.Tests.RenderedSidecar;

namespace Praetor.Xds.Tests.Resources;

/// <summary>Which instances and which targets of a failover a proxy tries first.</summary>
public sealed class LocalityTests
{
    [Theory]
    [InlineData("failover", "west", "a", "0:4 1:3 2:1,2")]
    [InlineData("failover", "west", "c", "0:3,4 1:1,2")]
    [InlineData("failover", "north", "a", "0:1,2,3,4")]
    [InlineData("failover", "", "", "0:1,2,3,4")]
    [InlineData("none", "west", "a", "0:1,2,3,4")]
    public void Local_zone_is_preferred_and_then_the_local_region(string mode, string region, string zone, string ports)
    {
        Place[] places = [Place.Unknown, new("east", "a"), new("west", "b"), new("west", "a")];
        var proxy = new RenderedSidecar(Http, Resolver($"'PrioritizeByLocality':{{'Mode':'{mode}'}}"))
        {
            Locality = new Locality { Region = region, Zone = zone },
            ListInstances = _ =>
                [
                    .. places.Select(
                        (it, at) =>
                            new Instance
                            {
                                Host = "10.0.0.1",
                                Port = at + 1,
                                Place = it,
                            }
                    ),
                ],
        };

        var priorities = proxy
            .ParseAssignment("b.")
            .Endpoints.Select(it =>
                $"{it.Priority}:{string.Join(',', it.LbEndpoints.Select(one => one.Endpoint.Address.SocketAddress.PortValue))}"
            );
        Assert.Equal(ports, string.Join(' ', priorities));
        Assert.Equal(region.Length == 0, proxy.State.Notes.Count > 0);
    }

    /// <summary>Each target is in the region of its name, and its port is the length of that.</summary>
    [Theory]
    [InlineData("order-by-locality", "b west south far")]
    [InlineData("sequential", "b far south west")]
    public void A_failover_tries_the_own_region_then_the_listed_ones(string mode, string order)
    {
        var failover =
            "'Targets':[{'Service':'far'},{'Service':'south'},{'Service':'west'}],'Policy':{'Regions':['south'],'Mode':'"
            + mode
            + "'}";
        var proxy = new RenderedSidecar(Http, Resolver("'Failover':{'*':{" + failover + "}}"))
        {
            Locality = new Locality { Region = "west" },
            ListInstances = query =>
                query is MeshInstancesQuery { Service: var name }
                    ?
                    [
                        new Instance
                        {
                            Host = "10.0.0.1",
                            Port = name.Length,
                            Place = new(name, ""),
                        },
                    ]
                    : [],
        };

        var ports = Enumerable
            .Range(0, 4)
            .Select(at =>
                proxy
                    .ParseAssignment($"failover-target~{at}~")
                    .Endpoints[0]
                    .LbEndpoints[0]
                    .Endpoint.Address.SocketAddress.PortValue
            );
        Assert.Equal(order.Split(' ').Select(it => (uint)it.Length), ports);
    }

    private static ConfigEntry Resolver(string fields) =>
        ConfigEntry.Create(ConfigEntryKinds.ServiceResolver, Json<ServiceResolver>($"{{'Name':'b',{fields}}}"));
}
