using Praetor.Cli.Running;

namespace Praetor.Cli.Completion;

/// <summary>
/// Computes shell completions. A shell requests them by running the program with the command line in <c>COMP_LINE</c>,
/// as bash does for <c>complete -C</c>.
/// </summary>
internal static class CommandCompletion
{
    /// <summary>The environment variable that holds the command line.</summary>
    public const string LineVariable = "COMP_LINE";

    /// <summary>The environment variable that holds the cursor position, in characters.</summary>
    public const string PointVariable = "COMP_POINT";

    /// <summary>Returns the commands or flags that can complete the word at the cursor.</summary>
    /// <param name="table">The commands.</param>
    /// <param name="line">The line up to the cursor, with the program's name.</param>
    public static IEnumerable<string> Complete(CommandTable table, string line)
    {
        var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries).Skip(1).ToList();
        var begun = line.EndsWith(' ') || words.Count == 0 ? "" : words[^1];
        var before = words.Take(words.Count - (begun.Length > 0 ? 1 : 0)).TakeWhile(static word => word[0] != '-');
        var name = string.Join(' ', before);
        var candidates = begun.StartsWith('-')
            ? ListFlags(table, name)
            : table.Below(name).Select(entry => entry.Name[(name.Length == 0 ? 0 : name.Length + 1)..]);
        return candidates.Where(candidate => candidate.StartsWith(begun, StringComparison.Ordinal));
    }

    private static IEnumerable<string> ListFlags(CommandTable table, string name) =>
        table.Find(name.Split(' ')) is var (entry, _) ? entry.Make().FlagNames.Select(static flag => "-" + flag) : [];
}
