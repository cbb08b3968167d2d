using System.Text;
using Praetor.Cli.Exec;
using Praetor.Cli.Output;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Exec;

/// <summary>The command <c>exec</c>, with what the golden scenario of the tools recorded.</summary>
public sealed class ExecCommandTests
{
    [Fact]
    public void Output_is_shown_line_by_line_with_the_name_of_the_node()
    {
        using var shown = new MemoryStream();
        var results = new ExecResults(new CommandOutput(shown), isVerbose: true);
        results.Add("alpha/ack", []);
        Assert.True(results.IsRunning);
        results.Add("alpha/out/00000", "remote hi\n"u8.ToArray());
        results.Add("alpha/out/00001", []);
        results.Add("alpha/exit", "7"u8.ToArray());

        Assert.Equal(
            "==> alpha: acknowledged\n    alpha: remote hi\n    alpha:\n==> alpha: finished with exit code 7\n",
            Encoding.UTF8.GetString(shown.ToArray())
        );
        Assert.Equal("1 / 1 node(s) completed / acknowledged", results.Summary);
        Assert.Equal((true, false), (results.HasFailure, results.IsRunning));
    }

    [Theory]
    [InlineData("-node=[ x", "Failed to compile node filter regexp: error parsing regexp: missing closing ]: `[`\n")]
    [InlineData("-tag=x x", "Cannot provide tag filter without service filter.\n")]
    [InlineData("", "Must specify a command to execute\n\n<usage>")]
    public async Task Wrong_arguments_are_rejected(string line, string error)
    {
        var run = await CliRun.RunAsync(["exec", .. line.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);

        Assert.Equal((1, error), (run.Exit, run.Error));
    }
}
