using Praetor.Renderer.Writing;
using Xunit;

namespace Praetor.Renderer.Tests;

public sealed class LineDiffTests
{
    [Theory]
    [InlineData("a\nb\n", "a\nb\n", "")]
    [InlineData("", "a\n", "@@ -0,0 +1,1 @@\n+a\n")]
    [InlineData("a\nb\nc\nd\n", "a\nc\nx\nd\n", "@@ -2,1 +1,0 @@\n-b\n@@ -3,0 +3,1 @@\n+x\n")]
    [InlineData("a\n", "a", "@@ -1,1 +1,1 @@\n-a\n+a\n\\ No newline at end of file\n")]
    [InlineData("a\n", "", "@@ -1,1 +0,0 @@\n-a\n")]
    [InlineData("a\rb\r\n", "a\rb\n", "@@ -1,1 +1,1 @@\n-a\rb\r\n+a\rb\n")]
    public void Hunks_match_the_output_of_diff(string before, string after, string expected) =>
        Assert.Equal(expected, LineDiff.Compute(before, after));
}
