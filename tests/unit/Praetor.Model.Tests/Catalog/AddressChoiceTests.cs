using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.Model.Tests.Catalog;

public sealed class AddressChoiceTests
{
    /// <summary>The rule was observed with Consul 1.7.3. Here, each tagged address is the name of its tag.</summary>
    [Theory]
    [InlineData("wan wan_ipv4 wan_ipv6", false, "plain plain plain")]
    [InlineData("lan_ipv4", false, "lan_ipv4 lan_ipv4 plain")]
    [InlineData("lan_ipv4 lan_ipv6", false, "lan_ipv6 lan_ipv4 lan_ipv6")]
    [InlineData("lan_ipv6", true, "lan_ipv6 plain lan_ipv6")]
    [InlineData("wan", true, "wan wan wan")]
    [InlineData("wan lan_ipv4", true, "lan_ipv4 lan_ipv4 wan")]
    [InlineData("wan lan_ipv4 wan_ipv4", true, "wan_ipv4 wan_ipv4 wan")]
    public void Tagged_addresses_are_chosen_as_in_Consul(string tags, bool isAcrossWan, string expected)
    {
        var choice = AddressChoice.Choose("plain", tags.Split(' ').ToDictionary(static it => it), isAcrossWan);
        Assert.Equal(expected, $"{choice.Any} {choice.IPv4} {choice.IPv6}");
    }

    /// <summary>Bug: another datacenter got the private address, which the agent copies into tags, with the WAN port.</summary>
    [Theory]
    [InlineData("wan=public lan_ipv4=own wan_ipv4=own", true, "public public public")]
    [InlineData("wan=public lan_ipv6=own wan_ipv6=own", true, "public public public")]
    [InlineData("wan=public lan_ipv4=own wan_ipv4=own wan_ipv6=six", true, "six public six")]
    [InlineData("wan=public lan_ipv4=own wan_ipv4=own", false, "own own own")]
    [InlineData("lan_ipv4=other wan_ipv4=own", true, "own own own")]
    public void WAN_address_of_a_service_overrides_the_copies_of_its_own_address(
        string tags,
        bool isAcrossWan,
        string expected
    )
    {
        var tagged = tags.Split(' ')
            .Select(static it => it.Split('='))
            .ToDictionary(static it => it[0], static it => new ServiceAddress { Address = it[1] });

        var choice = AddressChoice.Choose("own", tagged, isAcrossWan);

        Assert.Equal(expected, $"{choice.Any} {choice.IPv4} {choice.IPv6}");
    }
}
