using System.Net;
using System.Text.Json.Nodes;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Diagnosis;

/// <summary>The commands <c>status</c>, <c>health</c> and <c>locks</c>, and tables as JSON.</summary>
public sealed class OverviewCommandTests
{
    [Theory]
    [InlineData("", 0)]
    [InlineData("""{"Severity":"note"}""", 0)]
    [InlineData("""{"Severity":"warning"}""", 2)]
    [InlineData("""{"Severity":"critical"},{"Severity":"warning"}""", 3)]
    public async Task Exit_code_of_status_is_that_of_the_worst_finding(string findings, int exit)
    {
        var run = await CliRun.RunAsync(
            ["status"],
            [Respond("/v1/praetor/status", $$"""{"Findings":[{{findings}}]}""")]
        );

        Assert.Equal(exit, run.Exit);
    }

    [Fact]
    public async Task Status_says_that_a_Consul_agent_lacks_its_API()
    {
        var run = await CliRun.RunAsync(["status"], [new("GET /v1/praetor/status", HttpStatusCode.NotFound, "")]);

        Assert.Contains("probably a Consul agent", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Help_with_the_name_of_a_command_prints_the_help_of_that_command()
    {
        var run = await CliRun.RunAsync(["help", "status"]);

        Assert.Equal((0, "<usage>", ""), (run.Exit, run.Output, run.Error));
    }

    [Fact]
    public async Task Troubleshoot_exits_with_0_if_the_status_of_a_step_is_unknown()
    {
        var run = await CliRun.RunAsync(
            ["troubleshoot", "call", "web", "api"],
            [Respond("", """{"Steps":[{"Status":"unknown"}]}""")]
        );

        Assert.Equal((0, "UNKNOWN"), (run.Exit, run.Output.Split(' ')[0]));
    }

    [Fact]
    public async Task Instance_shows_the_failed_check_of_its_node_without_control_characters()
    {
        const string Instances = """
            [{"Node":{"Node":"a"},"Service":{"ID":"w1","Service":"web"}},
             {"Node":{"Node":"b"},"Service":{"ID":"w2","Service":"web"},
              "Checks":[{"CheckID":"own","Status":"warning"},{"CheckID":"serfHealth","Status":"critical","Output":"gone\n\u001b[2J"}]}]
            """;

        var run = await CliRun.RunAsync(["health", "web"], [Respond("/v1/health/service/web", Instances)]);

        Assert.Equal(3, run.Exit);
        Assert.Equal("critical  web      w2        b     serfHealth  gone  [2J", run.Output.Split('\n')[1]);
    }

    [Fact]
    public async Task Lock_is_listed_even_if_its_session_may_not_be_read()
    {
        var run = await CliRun.RunAsync(
            ["locks", "-format=json"],
            [
                Respond("/v1/kv/?recurse=", """[{"Key":"a","Session":"1"},{"Key":"b"},{"Key":"c","Session":"2"}]"""),
                Respond("/v1/session/list", """[{"ID":"1","Name":"job","Node":"n"}]"""),
            ]
        );

        Assert.Equal(
            """[{"Key":"a","Session":"1","Name":"job","Node":"n"},{"Key":"c","Session":"2","Name":"","Node":""}]""",
            JsonNode.Parse(run.Output)?.ToJsonString()
        );
    }

    [Theory]
    [InlineData("members", "[]", 2)]
    [InlineData("catalog nodes", "[]", 0)]
    [InlineData("catalog services", "{}", 0)]
    [InlineData("intention list", "[]", 2)]
    [InlineData("operator downgrade-check", "[]", 0)]
    [InlineData("operator raft list-peers", "{}", 0)]
    [InlineData("session list", "[]", 0)]
    public async Task Empty_table_is_an_empty_list_and_keeps_its_exit_code(string line, string response, int exit)
    {
        var run = await CliRun.RunAsync([.. line.Split(' '), "-format=json"], [Respond("", response)]);

        Assert.Equal((exit, "[]\n"), (run.Exit, run.Output));
    }

    private static Exchange Respond(string path, string body) => new($"GET {path}", HttpStatusCode.OK, body);
}
