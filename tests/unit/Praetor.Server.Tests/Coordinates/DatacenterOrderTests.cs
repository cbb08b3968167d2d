using Praetor.Model.Coordinates;
using Praetor.Server.Coordinates;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Coordinates;

public sealed class DatacenterOrderTests
{
    [Fact]
    public void Datacenters_are_ordered_by_the_median_distance_of_their_servers()
    {
        ServerCoordinate[] servers =
        [
            Place("alpha", "dc1", 0),
            Place("a1", "dc2", 0.050),
            Place("b1", "dc3", 0.001),
            Place("b2", "dc3", 0.020),
            Place("b3", "dc3", 0.900),
        ];
        string[] names = ["dc1", "dc2", "dc3", "dc4"];

        Assert.Equal(
            ["dc1", "dc3", "dc2", "dc4"],
            DatacenterOrder.NearestFirst(names, RunningServer.Settings, servers)
        );
        Assert.Equal(names, DatacenterOrder.NearestFirst(names, RunningServer.Settings, servers[1..]));
    }

    private static ServerCoordinate Place(string node, string datacenter, double seconds) =>
        new()
        {
            Member = $"{node}.{datacenter}",
            Datacenter = datacenter,
            Area = "wan",
            Coordinate = NetworkCoordinate.Origin with { Vec = [seconds, 0, 0, 0, 0, 0, 0, 0] },
        };
}
