using Praetor.Foundation.Network;
using Xunit;

namespace Praetor.Foundation.Tests.Network;

public sealed class HostPortTests
{
    [Theory]
    [InlineData("db:80", "db|80", "db|80")]
    [InlineData(":http", "|http", "|http")]
    [InlineData("[::1]:80", "::1|80", "::1|80")]
    [InlineData("::1:80", "::1|80", null)]
    [InlineData("[::1]", "[:|1]", null)]
    [InlineData("db", null, null)]
    public void Address_is_split_at_its_last_colon(string text, string? always, string? unlessIPv6)
    {
        Assert.Equal(always, Format(HostPort.Split(text)));
        Assert.Equal(unlessIPv6, Format(HostPort.SplitUnlessIPv6(text)));
    }

    [Theory]
    [InlineData("db:65535", true)]
    [InlineData("db:65536", false)]
    [InlineData("db:0", false)]
    [InlineData("db:+80", false)]
    [InlineData(":80", false)]
    [InlineData("80", false)]
    [InlineData("[db:80", false)]
    public void Address_to_dial_needs_a_host_and_a_port(string text, bool isValid) =>
        Assert.Equal(isValid, HostPort.TrySplit(text, out _, out _));

    private static string? Format((string Host, string Port)? parts) =>
        parts is var (host, port) ? $"{host}|{port}" : null;
}
