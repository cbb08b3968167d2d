using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Deployment;

/// <summary>The command line on a terminal, as a person or <c>docker exec -t</c> runs it.</summary>
public sealed class TerminalTests
{
    private const string Error = "Error! Missing KEY argument";

    [Theory]
    [InlineData("", "", $"\e[31m{Error}\e[0m")]
    [InlineData("NO_COLOR=1", "", Error)]
    [InlineData("TERM=dumb", "", Error)]
    [InlineData("", "</dev/null 2>&1 | cat", Error)]
    public async Task Error_is_red_only_on_a_terminal_that_takes_colour(string variable, string pipe, string shown) =>
        Assert.Equal(shown, (await OnTerminalAsync(variable, $"kv get {pipe}")).TrimEnd());

    [Fact]
    public async Task Command_output_has_no_escape_sequence_from_the_runtime() =>
        Assert.Equal(await Program.RunAsync(Repository.Binary, "-help"), await OnTerminalAsync("", "-help"));

    [Fact]
    public async Task Version_begins_with_our_name_only_on_a_terminal()
    {
        Assert.StartsWith("Praetor v", await OnTerminalAsync("", "version"), StringComparison.Ordinal);
        Assert.StartsWith("Consul v", await Program.RunAsync(Repository.Binary, "version"), StringComparison.Ordinal);
    }

    private static Task<string> OnTerminalAsync(string variable, string line) =>
        Program.RunAsync(
            "script",
            "-qc",
            $"env TERM=xterm NO_COLOR= {variable} '{Repository.Binary}' {line}",
            "/dev/null"
        );
}
