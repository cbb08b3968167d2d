using System.Text;
using Praetor.Cli.Output;
using Xunit;

namespace Praetor.Cli.Tests.Output;

/// <summary>Bug: <c>catalog services -tags</c> passed the escape sequences in a service's tags to the operator's terminal.</summary>
public sealed class CommandOutputTests
{
    [Theory]
    [InlineData("a\e]52;c;eA==\a", @"a\x1b]52;c;eA==\x07")]
    [InlineData("a\u009b2J\u007f", @"a\x9b2J\x7f")]
    [InlineData("critical\rpassing", @"critical\x0dpassing")]
    [InlineData("größe\t€\r\n\n", "größe\t€\r\n\n")]
    public void Control_characters_are_escaped_only_for_a_terminal(string text, string onTerminal)
    {
        Assert.Equal(onTerminal, Written(isTerminal: true, it => it.Write(text)));
        Assert.Equal(text, Written(isTerminal: false, it => it.Write(text)));
    }

    [Fact]
    public void Error_keeps_its_own_colour() =>
        Assert.Equal("\e[31ma\\x1b[2J\e[0m\n", Written(isTerminal: true, it => it.WriteFailure("a\e[2J")));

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
