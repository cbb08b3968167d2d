using System.Net;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Intentions;

public sealed class IntentionCreateTests
{
    /// <summary>Bug: the command failed after the web UI had edited another intention of the destination.</summary>
    [Theory]
    [InlineData("""{"SourceName":"edge","DestinationName":"api"}""", "Created")]
    [InlineData("""{"SourceName":"web","DestinationName":"api"}""", "pass -replace")]
    [InlineData("""{"SourceName":"web","DestinationName":"api","SourcePeer":"p"}""", "config write")]
    [InlineData("""{"SourceName":"edge","DestinationName":"api","ID":"1"}""", "first error")]
    [InlineData("""{"SourceName":"edge","DestinationName":"*"}""", "first error")]
    public async Task Create_falls_back_to_an_upsert_if_existing_intentions_have_no_IDs(string stored, string printed)
    {
        var run = await CliRun.RunAsync(
            ["intention", "create", "web", "api"],
            [
                new("POST /v1/connect/intentions", HttpStatusCode.InternalServerError, "first error"),
                new(
                    "GET /v1/connect/intentions/match?by=destination&name=api",
                    HttpStatusCode.OK,
                    $$"""{"api":[{{stored}}]}"""
                ),
                new("PUT /v1/connect/intentions/exact?destination=api&source=web", HttpStatusCode.OK, "true"),
            ]
        );

        Assert.Contains(printed, run.Output + run.Error, StringComparison.Ordinal);
        Assert.Empty(run.Agent.Surprises);
        Assert.Equal(printed == "Created", !run.Agent.Missing.Any());
    }

    /// <summary>Bug: <c>-deny</c> was ignored beside <c>-file</c>, and the command allowed the connections.</summary>
    [Theory]
    [InlineData("-deny", "", "Created: web => api (deny)")]
    [InlineData("-deny", "deny", "Created: web => api (deny)")]
    [InlineData("-allow", "", "Created: web => api (allow)")]
    [InlineData("-meta=a=b", "deny", "Created: web => api (deny)")]
    [InlineData("-deny", "allow", "contradicts -deny")]
    [InlineData("-allow", "deny", "contradicts -allow")]
    [InlineData("-allow=false", "allow", "Pass -deny")]
    public async Task Action_of_a_flag_applies_to_a_file_or_is_an_error(string flag, string action, string printed)
    {
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(
            file,
            $$"""{"SourceName":"web","DestinationName":"api","Action":"{{action}}"}""",
            TestContext.Current.CancellationToken
        );

        var run = await CliRun.RunAsync(
            ["intention", "create", flag, "-file", file],
            [new("POST /v1/connect/intentions", HttpStatusCode.OK, """{"ID":"1"}""")]
        );
        File.Delete(file);

        Assert.Contains(printed, run.Output + run.Error, StringComparison.Ordinal);
        Assert.Equal(run.Exit != 0, run.Agent.Missing.Any());
    }
}
