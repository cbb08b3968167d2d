using Praetor.Proxy.Http;
using Praetor.TestKit;
using Xunit;

namespace Praetor.Proxy.Tests.Http;

public sealed class RequestPathTests
{
    [Theory]
    [InlineData("/a/b/c/./../../g", "/a/g")]
    [InlineData("/../..", "/")]
    [InlineData("/a/b/..", "/a/")]
    [InlineData("/a//../b", "/a/b")]
    [InlineData("/a/%2E%2e\\%62", "/b")]
    [InlineData("/a%2fb%3B/..c", "/a%2fb%3B/..c")]
    [InlineData("/%2", null)]
    [InlineData("/%%32e", null)]
    public void Equivalent_paths_are_normalized_to_the_same_text(string path, string? normalized) =>
        Assert.Equal(normalized, RequestPath.Normalized(path));

    /// <summary>
    /// So an application that normalizes again still means the resource that the intentions have seen.
    /// </summary>
    [Fact]
    public void Normalized_path_does_not_change_again()
    {
        var random = new Random(TestSeeds.Shift(1));
        string[] pieces = ["/", "/", ".", "..", "%2e", "%2E", "%25", "%2f", "%", "2", "e", "%32", "%65", "\\", "a"];
        for (var trial = 0; trial < 50_000; trial++)
        {
            if (RequestPath.Normalized("/" + string.Concat(random.GetItems(pieces, random.Next(8)))) is { } once)
            {
                Assert.Equal(once, RequestPath.Normalized(once));
                Assert.DoesNotContain(
                    once.Split('/'),
                    static segment => Uri.UnescapeDataString(segment) is "." or ".."
                );
            }
        }
    }
}
