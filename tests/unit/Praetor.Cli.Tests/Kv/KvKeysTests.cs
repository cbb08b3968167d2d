using System.Net;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Kv;

public sealed class KvKeysTests
{
    /// <summary>Bug: the command deleted all keys, and reported the prefix <c>/</c>.</summary>
    [Fact]
    public async Task Prefix_of_two_slashes_deletes_nothing()
    {
        var run = await CliRun.RunAsync(["kv", "delete", "-recurse", "//"]);

        Assert.Equal(1, run.Exit);
        Assert.StartsWith("Error! The prefix // would delete all keys.", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Detailed_keys_have_their_metadata_but_no_value()
    {
        var run = await CliRun.RunAsync(
            ["kv", "get", "-keys", "-recurse", "-detailed", "a"],
            [new("GET /v1/kv/a?recurse=", HttpStatusCode.OK, """[{"Key":"a","ModifyIndex":7,"Value":"eA=="}]""")]
        );

        Assert.Empty(run.Agent.Surprises);
        Assert.EndsWith("ModifyIndex      7\nSession          -\n", run.Output, StringComparison.Ordinal);
    }

    /// <summary>
    /// Bug: -recurse was ignored beside -keys, and scripts that copy a subtree missed all but its first level.
    /// </summary>
    [Theory]
    [InlineData("-keys", "GET /v1/kv/foo/?keys=&separator=%2F")]
    [InlineData("-keys -recurse", "GET /v1/kv/foo/?keys=")]
    public async Task Keys_are_listed_up_to_the_separator_and_with_recurse_as_a_whole(string flags, string request)
    {
        var run = await CliRun.RunAsync(
            ["kv", "get", .. flags.Split(' '), "foo/"],
            [new Exchange(request, HttpStatusCode.OK, """["foo/a"]""")]
        );

        Assert.Empty(run.Agent.Surprises);
        Assert.Equal("foo/a\n", run.Output);
    }
}
