using Praetor.Model.Mesh;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Model.Tests.Catalog;

public sealed class VirtualIPFormsTests
{
    /// <summary>The first two pairs were observed with Consul 1.22.</summary>
    [Theory]
    [InlineData("240.0.0.1", "2000::ffff:0:1")]
    [InlineData("240.0.0.7", "2000::ffff:0:7")]
    [InlineData("240.1.2.3", "2000::ffff:1:203")]
    [InlineData("255.255.255.253", "2000::ffff:fff:fffd")]
    public void Each_form_gives_both_forms(string ipv4, string ipv6)
    {
        foreach (var forms in (VirtualIPForms?[])[VirtualIPForms.Parse(ipv4), VirtualIPForms.Parse(ipv6)])
        {
            Assert.Equal((ipv4, ipv6), (forms?.IPv4.ToString(), forms?.IPv6.ToString()));
        }
    }

    [Theory]
    [InlineData("")]
    [InlineData("239.255.255.255")]
    [InlineData("::ffff:240.0.0.1")]
    [InlineData("2000::1")]
    [InlineData("2000::ffff:f000:1")]
    [InlineData("db.example")]
    public void Other_addresses_have_no_second_form(string text)
    {
        Assert.Null(VirtualIPForms.Parse(text));
        Assert.Equal(text, VirtualIPForms.ToIPv6(text));
    }

    [Fact]
    [FuzzTarget(typeof(VirtualIPForms))]
    public void Decoder_survives_broken_virtual_IPs() =>
        DecoderFuzz.RunTexts(["240.0.0.1", "2000::ffff:0:1"], static text => VirtualIPForms.Parse(text) is not null);
}
