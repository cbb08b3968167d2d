using Praetor.Foundation.Flags;

namespace Praetor.Cli.Running;

/// <summary>
/// Lays out help texts: the usage line, what the command does, its own flags, its examples, and the shared flags.
/// eng/man.sh and the generator of the command reference read this layout.
/// </summary>
public static class CommandHelp
{
    private const string ExampleStart = "\n\n    $ ";

    /// <summary>The help of a command with flags.</summary>
    /// <param name="usage">The first line, without <c>Usage:</c>.</param>
    /// <param name="description">Wrapped sentences, followed by the examples, which are indented by four.</param>
    /// <param name="ownFlags">The flags that the command does not share with others.</param>
    /// <param name="httpFlags">The flags that select the agent and the credentials.</param>
    public static string Format(
        string usage,
        string description,
        IEnumerable<GoFlag> ownFlags,
        IEnumerable<GoFlag> httpFlags
    )
    {
        var text = description.ReplaceLineEndings("\n");
        var start = text.IndexOf(ExampleStart, StringComparison.Ordinal);
        var prose = start < 0 ? text : text[..start];
        var examples = start < 0 ? "" : $"\nExamples\n\n{Indent(text[start..].TrimStart('\n'))}\n";
        return $"Usage: {usage}\n\n{Indent(prose)}\n"
            + Section("Command Options", [.. ownFlags])
            + examples
            + Section("HTTP API Options", [.. httpFlags]);
    }

    /// <summary>Indents every line by two spaces, as in Consul's help.</summary>
    internal static string Indent(string text) =>
        "  "
        + text.ReplaceLineEndings("\n")
            .Replace("\n", "\n  ", StringComparison.Ordinal)
            .Replace("\n  \n", "\n\n", StringComparison.Ordinal);

    private static string Section(string title, List<GoFlag> flags) =>
        flags.Count == 0 ? "" : $"\n{GoFlagUsage.Describe(title, flags).TrimEnd('\n')}\n";
}
