using System.Net;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Settings;

public sealed class SettingsExternalChecksTests
{
    [Fact]
    public async Task Check_definition_cannot_forge_or_overwrite_a_row()
    {
        const string Report = """{"Checks":[{"Node":"n","CheckID":"c","Target":"POST a\rforged\nrow"}]}""";

        var run = await CliRun.OfAsync(
            ["settings", "external-checks"],
            [new("GET /v1/praetor/external-checks", HttpStatusCode.OK, Report)]
        );

        Assert.Contains("POST a forged row", run.Output, StringComparison.Ordinal);
    }
}
