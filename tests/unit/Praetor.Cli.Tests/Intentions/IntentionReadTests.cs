using System.Net;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Intentions;

public sealed class IntentionReadTests
{
    /// <summary>Bug: the exit code was 1, which means that the connection is denied.</summary>
    [Fact]
    public async Task Check_exits_with_2_after_an_unknown_flag()
    {
        var run = await CliRun.RunAsync(["intention", "check", "-bad", "web", "api"]);

        Assert.Equal(2, run.Exit);
    }

    [Fact]
    public async Task Get_omits_a_missing_creation_time()
    {
        var run = await CliRun.RunAsync(
            ["intention", "get", "web", "api"],
            [
                new(
                    "GET /v1/connect/intentions/exact?destination=api&source=web",
                    HttpStatusCode.OK,
                    """{"SourceName":"web","DestinationName":"api"}"""
                ),
            ]
        );

        Assert.Equal(0, run.Exit);
        Assert.DoesNotContain("Created At", run.Output, StringComparison.Ordinal);
    }
}
