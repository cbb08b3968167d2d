using Praetor.Foundation.Network;
using Xunit;

namespace Praetor.Foundation.Tests.Network;

public sealed class IPTextTests
{
    [Theory]
    [InlineData("")]
    [InlineData("1")]
    [InlineData("127.1")]
    [InlineData("0x7f.0.0.1")]
    [InlineData("10.0.0.010")]
    [InlineData("::ffff:10.0.0.010")]
    [InlineData("[10.0.0.1]")]
    [InlineData("[::1]:80")]
    public void Malformed_address_is_rejected_in_every_form(string text)
    {
        Assert.False(IPText.TryParse(text, out _));
        Assert.False(IPText.TryParseHost(text, out _));
        Assert.False(IPText.TryParseEndPoint($"{text}:80", out _));
        Assert.False(IPText.TryParseNetwork($"{text}/32", out _));
    }

    [Theory]
    [InlineData("[::1]")]
    [InlineData("fe80::1%eth0.7")]
    public void Only_a_host_may_have_brackets_or_a_zone(string text)
    {
        Assert.True(IPText.TryParseHost(text, out _));
        Assert.False(IPText.TryParse(text, out _));
    }

    [Theory]
    [InlineData("10.0.0.1", "10.0.0.1:0")]
    [InlineData("10.0.0.1:80", "10.0.0.1:80")]
    [InlineData("::1:80", "[::0.1.0.128]:0")]
    [InlineData("[fe80::01%2]:80", "[fe80::1%2]:80")]
    [InlineData("[::ffff:10.0.0.0]:80", "[::ffff:10.0.0.0]:80")]
    [InlineData("::1:65535", null)]
    [InlineData("10.0.0.1:65536", null)]
    public void Port_is_optional(string text, string? expected) =>
        Assert.Equal(expected, IPText.TryParseEndPoint(text, out var parsed) ? parsed.ToString() : null);

    [Theory]
    [InlineData("10.1.2.3/15", "10.0.0.0/15")]
    [InlineData("10.1.2.3/0", "0.0.0.0/0")]
    [InlineData("fd00::1/64", "fd00::/64")]
    [InlineData("10.0.0.0/33", null)]
    public void Network_loses_its_host_bits(string text, string? expected) =>
        Assert.Equal(expected, IPText.TryParseNetwork(text, out var parsed) ? parsed.ToString() : null);

    [Fact]
    public void Mapped_address_is_in_the_classes_of_its_IPv4_address()
    {
        Assert.True(IPText.ParseHost("::ffff:127.0.0.2").IsLoopback());
        Assert.True(IPText.ParseHost("::ffff:0.0.0.0").IsUnspecified());
        Assert.True(IPText.ParseHost("::ffff:169.254.0.1").IsLinkLocal());
        Assert.False(IPText.ParseHost("fd00::7f00:1").IsLoopback());
    }
}
