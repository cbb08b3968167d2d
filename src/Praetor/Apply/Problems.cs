using Praetor.Cli.Output;
using Praetor.Cli.Running;

namespace Praetor.Apply;

/// <summary>Collects errors and warnings, so that one run reports the mistakes of all files.</summary>
internal sealed class Problems
{
    // A wrong prefix in "covers" causes an error for each of thousands of files.
    private const int ShownMax = 50;

    private readonly List<string> _errors = [];
    private readonly List<string> _warnings = [];

    public IReadOnlyList<string> Warnings => _warnings;

    public void AddError(string place, string text) => _errors.Add(Format(place, text));

    public void AddWarning(string place, string text) => _warnings.Add(Format(place, text));

    /// <exception cref="CommandException">There is an error.</exception>
    public void RequireNoErrors()
    {
        if (_errors.Count > 0)
        {
            var more = _errors.Count > ShownMax ? $"There are {_errors.Count - ShownMax} more errors. " : "";
            var lines = _errors.Take(ShownMax).Select(static it => $"Error: {it}\n");
            throw new CommandException($"{string.Concat(lines)}{more}Nothing was written.");
        }
    }

    private static string Format(string place, string text) =>
        Columns.Printable(
            $"{place}: {string.Join(' ', text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))}"
        );
}
