using System.Net;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Watches;

public sealed class WatchCommandTests
{
    [Fact]
    public async Task Prefix_without_keys_is_null()
    {
        var run = await CliRun.RunAsync(
            ["watch", "-type=keyprefix", "-prefix=a"],
            [new("GET /v1/kv/a?recurse=", HttpStatusCode.NotFound, "") { Index = 1 }]
        );

        Assert.Equal("null\n", run.Output);
    }

    [Theory]
    [InlineData("rpc error making call: No cluster leader", 0)]
    [InlineData("No known Consul servers", 0)]
    [InlineData("No path to datacenter", 1)]
    public async Task First_read_is_repeated_only_while_there_is_no_leader(string error, int exit)
    {
        const string Request = "GET /v1/catalog/nodes";

        var run = await CliRun.RunAsync(
            ["watch", "-type=nodes"],
            [new(Request, HttpStatusCode.InternalServerError, error), new(Request, HttpStatusCode.OK, "[]")],
            clock: new ClockWithoutDelays()
        );

        Assert.Equal(exit, run.Exit);
        Assert.Contains(error, run.Error, StringComparison.Ordinal);
    }
}
