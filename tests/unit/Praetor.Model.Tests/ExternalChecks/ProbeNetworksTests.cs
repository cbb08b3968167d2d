using System.Net;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Versions;
using Xunit;

namespace Praetor.Model.Tests.ExternalChecks;

public sealed class ProbeNetworksTests
{
    [Theory]
    [InlineData("10.0.0.0/8", "10.1.2.3", true)]
    [InlineData("10.0.0.0/8", "::ffff:10.1.2.3", true)]
    [InlineData("10.0.0.0/8", "11.1.2.3", false)]
    [InlineData("::/0", "::ffff:10.1.2.3", false)]
    [InlineData("0.0.0.0/0", "127.0.0.2", false)]
    [InlineData("126.0.0.0/7", "127.0.0.2", false)]
    [InlineData("0.0.0.0/0,127.0.0.1/32", "127.0.0.2", false)]
    [InlineData("0.0.0.0/0,::/0", "::ffff:127.0.0.1", false)]
    [InlineData("127.0.0.0/8", "127.0.0.2", true)]
    [InlineData("::/0", "::1", false)]
    [InlineData("::/0", "::1%1", false)]
    [InlineData("::1/128", "::1", true)]
    [InlineData("0.0.0.0/0", "169.254.169.254", false)]
    [InlineData("169.254.1.0/24", "169.254.1.1", true)]
    [InlineData("::/0", "fe80::1%2", false)]
    [InlineData("::/0", "64:ff9b::a00:1", false)]
    [InlineData("fd00::/8", "fd00:ec2::254", false)]
    [InlineData("fd00::/8", "fd20:ce::254", false)]
    [InlineData("0.0.0.0/0", "100.100.100.200", false)]
    [InlineData("0.0.0.0/0", "168.63.129.16", false)]
    [InlineData("0.0.0.0/32", "0.0.0.0", false)]
    [InlineData("0.0.0.0/0,::/0", "::ffff:0.0.0.0", false)]
    [InlineData("::/0", "::", false)]
    [InlineData("10.0.0.0/31,127.0.0.0/8", "10.0.0.1", false)]
    [InlineData("10.0.0.0/8", "::ffff:10.0.0.1", false)]
    [InlineData("10.0.0.1/32", "10.0.0.1", true)]
    [InlineData("fd00::/64", "fd00::1%3", false)]
    [InlineData("fd00::/64", "fd00::2", true)]
    public void Address_is_allowed_only_by_a_specific_enough_CIDR(string entries, string address, bool isAllowed)
    {
        var networks = new ProbeNetworks(
            [.. entries.Split(',').Select(static it => IPNetwork.Parse(it))],
            [IPAddress.Parse("10.0.0.1"), IPAddress.Parse("fd00::1")]
        );

        Assert.Equal(isAllowed, networks.FindDenial(IPAddress.Parse(address)) is null);
    }

    [Theory]
    [InlineData("")]
    [InlineData("10.0.0.5")]
    [InlineData("10.0.0.5/3")]
    [InlineData("010.0.0.0/8")]
    [InlineData("::ffff:127.0.0.0/104")]
    [InlineData("10.0.0.0/8,127.0.0.0/8")]
    public void Ambiguous_network_is_rejected(string network) =>
        Assert.NotNull(new ExternalCheckSetting { Networks = ["fd00::/64", network] }.Fault());

    [Fact]
    public void Only_turning_the_checks_on_needs_a_cluster_version()
    {
        Assert.NotNull(FeatureSearch.In(new ExternalChecksRequest { Setting = new() { Networks = ["10.0.0.0/8"] } }));
        Assert.Null(FeatureSearch.In(new ExternalChecksRequest()));
    }
}
