using Praetor.Foundation.Network;
using Xunit;

namespace Praetor.Foundation.Tests.Network;

public sealed class UrlTextTests
{
    [Fact]
    public void Path_keeps_its_slashes_and_escapes_every_byte_that_could_end_it() =>
        Assert.Equal("/a%20b/%3F%23%25%FF:~", UrlText.EscapePath([.. "/a b/?#%"u8, 0xff, .. ":~"u8]));

    [Theory]
    [InlineData("/a/b/c/./../../g", "/a/g")]
    [InlineData("/a//b/..", "/a//")]
    [InlineData("/../../g", "/g")]
    [InlineData("/..", "/")]
    [InlineData("", "")]
    public void Dot_segments_never_lead_above_the_root(string path, string expected) =>
        Assert.Equal(expected, UrlText.RemoveDotSegments(path));
}
