using System.Net;
using Praetor.Platform.Network;
using Xunit;

namespace Praetor.Platform.Tests.Network;

public sealed class MachineNetworkTests
{
    /// <summary>Bug: GetPrivateIP chose the interface of a backup route or of a VPN.</summary>
    [Fact]
    public void Default_interface_has_the_default_route_with_the_lowest_metric()
    {
        string[] routes =
        [
            "Iface Destination Gateway Flags RefCnt Use Metric Mask MTU Window IRTT",
            "tun0 00000000 0100080A 0003 0 0 0 00000080 0 0 0",
            "eth1 00000000 0100A8C0 0003 0 0 200 00000000 0 0 0",
            "eth0 00000000 0100010A 0003 0 0 100 00000000 0 0 0",
        ];

        Assert.Equal("eth0", MachineNetwork.FindDefaultInterface(routes.Select(static it => it.Replace(' ', '\t'))));
    }

    [Fact]
    public void Every_host_has_a_name_and_a_loopback_that_is_up()
    {
        var network = new MachineNetwork();

        Assert.NotEmpty(network.HostName);
        Assert.Contains(
            network.Addresses(),
            address =>
                address.Address.Equals(IPAddress.Loopback)
                && address is { IsLoopback: true, IsUp: true, HasDefaultRoute: false, PrefixLength: 8, Index: > 0 }
        );
    }
}
