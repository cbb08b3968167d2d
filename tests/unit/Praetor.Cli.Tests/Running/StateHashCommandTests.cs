using System.Net;
using Xunit;

namespace Praetor.Cli.Tests.Running;

/// <summary>The command <c>operator state-hash</c>: scripts decide by its exit code.</summary>
public sealed class StateHashCommandTests
{
    private const string Differ = "The servers do not all have the same state\n";
    private const string Remedy = "For the remedy, see docs/howto/move-from-consul.md#if-the-hashes-differ\n";
    private const string First = """{"ID":"1","Node":"n1","Address":"10.0.0.1:8300","Hash":"aa","Error":""}""";

    [Theory]
    [InlineData("aa", "", 0, "")]
    [InlineData("bb", "", 1, Differ + Remedy)]
    [InlineData(
        "",
        "connection refused",
        2,
        "No hash from n2 (10.0.0.2:8300): the state there is unknown. The servers that responded have the same state\n"
    )]
    public async Task Different_state_and_a_server_that_does_not_respond_have_exit_codes_of_their_own(
        string hash,
        string error,
        int exit,
        string words
    )
    {
        var run = await RunAsync(
            First,
            $$"""{"ID":"2","Node":"n2","Address":"10.0.0.2:8300","Hash":"{{hash}}","Error":"{{error}}"}"""
        );

        Assert.Equal((exit, words), (run.Exit, run.Error));
        Assert.Contains(hash + error, run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Tables_that_differ_are_named_with_the_servers_that_agree()
    {
        var run = await RunAsync(
            """{"Node":"n1","Hash":"aa","Tables":{"KVS":"1","Session":"3"}}""",
            """{"Node":"n2","Hash":"bb","Tables":{"KVS":"2","Session":"3"}}""",
            """{"Node":"n3","Hash":"aa","Tables":{"KVS":"1","Session":"3"}}"""
        );

        Assert.Equal($"{Differ}The table KVS differs between [n1, n3] and [n2]\n{Remedy}", run.Error);
    }

    [Fact]
    public async Task Servers_that_differ_are_reported_also_where_another_does_not_respond()
    {
        var run = await RunAsync(
            """{"ID":"3","Node":"n3","Address":"10.0.0.3:8300","Hash":"","Error":"connection refused"}""",
            First,
            """{"ID":"2","Node":"n2","Address":"10.0.0.2:8300","Hash":"bb","Error":""}"""
        );

        Assert.Equal((1, Differ + Remedy), (run.Exit, run.Error));
    }

    private static Task<CliRun> RunAsync(params string[] servers) =>
        CliRun.RunAsync(
            ["operator", "state-hash"],
            [
                new Exchange(
                    "PUT /v1/praetor/state-hash",
                    HttpStatusCode.OK,
                    $$"""{"Index":7,"Servers":[{{string.Join(',', servers)}}]}"""
                ),
            ]
        );
}
