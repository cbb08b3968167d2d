using System.Net;
using Xunit;

namespace Praetor.Cli.Tests.Running;

/// <summary>The command <c>operator downgrade-check</c>: scripts decide by its exit code.</summary>
public sealed class DowngradeCheckCommandTests
{
    [Theory]
    [InlineData("[]", 0, "No stored record prevents a downgrade")]
    [InlineData("""[{"Kind":"mesh","Name":"mesh","Uses":"HTTP.Incoming"}]""", 2, "mesh  mesh  HTTP.Incoming")]
    [InlineData("""[{"Name":"db","Unenforced":true}]""", 3, "db")]
    [InlineData("""[{"Name":"mesh"},{"Name":"db","Unenforced":true}]""", 2, "db")]
    public async Task Exit_code_says_whether_anything_prevents_a_downgrade(string response, int exit, string words)
    {
        var run = await CliRun.RunAsync(
            ["operator", "downgrade-check"],
            [new Exchange("GET /v1/praetor/downgrade-check", HttpStatusCode.OK, response)]
        );

        Assert.Equal(exit, run.Exit);
        Assert.Contains(words, run.Output, StringComparison.Ordinal);
        Assert.Equal(exit == 2, run.Error.Contains("before you return to Consul 1.16", StringComparison.Ordinal));
    }
}
