using System.Net;
using Praetor.Cli.Running;
using Xunit;

namespace Praetor.Cli.Tests.Running;

/// <summary>
/// The lines that only a terminal gets. tests/end-to-end/walkthroughs/status.sh has those about tokens.
/// </summary>
public sealed class AdviceTests
{
    [Theory]
    [InlineData("", "memebrs", "There is no command `memebrs`. Did you mean `members`?")]
    [InlineData("kv", "gte", "There is no command `gte`. Did you mean `kv get`?")]
    [InlineData("", "frobnicate", "There is no command `frobnicate`.")]
    public void Unknown_word_gets_the_nearest_command(string group, string word, string advice) =>
        Assert.Equal(advice, UnknownWord.AdviceFor(word, Commands.With([]).Below(group)));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Missing_servers_are_named_only_on_a_terminal(bool isTerminal)
    {
        const string Members = """
            [{"Name":"s1","Status":1,"Tags":{"role":"consul"}},{"Name":"s2","Status":4,"Tags":{"role":"consul"}},{"Name":"c","Status":4}]
            """;

        var run = await CliRun.RunAsync(
            ["kv", "get", "a"],
            [
                new("GET /v1/kv/a", HttpStatusCode.InternalServerError, "No cluster leader"),
                new("GET /v1/agent/members", HttpStatusCode.OK, Members),
            ],
            isErrorTerminal: isTerminal
        );

        Assert.Equal(isTerminal, run.Error.Contains("leader)\nMissing servers: s2. To read", StringComparison.Ordinal));
    }
}
