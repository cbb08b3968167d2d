using System.Text;
using Praetor.Cli.Output;
using Xunit;

namespace Praetor.Cli.Tests.Output;

/// <summary>
/// Bug: <c>catalog services -tags</c> passed the escape sequences in a service's tags to the operator's terminal.
/// </summary>
public sealed class CommandOutputTests
{
    [Theory]
    [InlineData("a\e]52;c;eA==\a", @"a\u001b]52;c;eA==\u0007")]
    [InlineData("a\u009b2J\u007f", @"a\u009b2J\u007f")]
    [InlineData("critical\rpassing", @"critical\u000dpassing")]
    [InlineData("größe\t€\r\n\n", "größe\t€\r\n\n")]
    public void Control_characters_are_escaped_only_for_a_terminal(string text, string onTerminal)
    {
        Assert.Equal(onTerminal, Written(isTerminal: true, it => it.Write(text)));
        Assert.Equal(text, Written(isTerminal: false, it => it.Write(text)));
    }

    [Fact]
    public void Error_keeps_its_own_colour() =>
        Assert.Equal("\e[31ma\\u001b[2J\e[0m\n", Written(isTerminal: true, it => it.WriteFailure("a\e[2J")));

    private static string Written(bool isTerminal, Action<CommandOutput> write)
    {
        using var stream = new MemoryStream();
        write(
            new CommandOutput(stream)
            {
                IsTerminal = isTerminal,
                AllowsColour = true,
                EscapesControls = isTerminal,
            }
        );
        return Encoding.UTF8.GetString(stream.ToArray());
    }
}
