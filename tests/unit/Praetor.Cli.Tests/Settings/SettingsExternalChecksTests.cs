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

        var run = await RunAsync(report: Report);

        Assert.Contains("POST a forged row", run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("externalNodeHealth", "{}", "does not ping", "n")]
    [InlineData("c", """{"GRPC":"a:1"}""", "gRPC", "n/c")]
    [InlineData("c\\nforged", """{"UDP":"a:1"}""", "keep their last status", "n/c forged")]
    [InlineData("c", """{"TCP":"a:1","DeregisterCriticalServiceAfter":"30s"}""", "deregister", "n/c: 30s")]
    public async Task Check_that_needs_attention_is_named(string id, string definition, string warning, string subject)
    {
        var run = await RunAsync(
            checks: $$"""[{"Node":"n","CheckID":"{{id}}","ServiceID":"s","Definition":{{definition}} }]"""
        );

        Assert.Matches($"^\nWarning: .*{warning}.*\n  {subject}\n$", run.Error);
    }

    [Fact]
    public async Task Node_that_asks_for_a_ping_is_named_until_it_has_another_probe()
    {
        const string Nodes = """[{"Node":"printer","Meta":{"external-probe":"true"}},{"Node":"other"}]""";
        const string Checks = """
            [{"Node":"printer","Definition":{"TCP":"a:1"}},{"Node":"other"},{"Definition":{"SessionName":"s"}}]
            """;

        Assert.Matches("does not ping.*\n  printer\n$", (await RunAsync(nodes: Nodes)).Error);
        Assert.Empty((await RunAsync(nodes: Nodes, checks: Checks)).Error);
    }

    [Fact]
    public async Task Running_consul_esm_is_named() =>
        Assert.Matches(
            "consul-esm still runs.*\n  n\n$",
            (await RunAsync(monitors: """[{"Node":{"Node":"n"}}]""")).Error
        );

    private static async Task<CliRun> RunAsync(
        string nodes = "[]",
        string checks = "[]",
        string monitors = "[]",
        string report = "{}"
    )
    {
        var run = await CliRun.RunAsync(
            ["settings", "external-checks"],
            [
                new("GET /v1/catalog/nodes?node-meta=external-node%3Atrue", HttpStatusCode.OK, nodes),
                new("GET /v1/health/state/any?node-meta=external-node%3Atrue", HttpStatusCode.OK, checks),
                new("GET /v1/health/service/consul-esm?passing=1", HttpStatusCode.OK, monitors),
                new("GET /v1/praetor/external-checks", HttpStatusCode.OK, report),
            ]
        );
        Assert.Empty(run.Agent.Surprises);
        return run;
    }
}
