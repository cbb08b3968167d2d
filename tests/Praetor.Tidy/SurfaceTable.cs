using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Tidy;

/// <summary>
/// Keeps tests/surface/core.tsv: every endpoint, parameter, command, key, name and message of Consul that the core has to serve, each with what
/// drives it. That is the name of a test, a recorded step (<c>scenario/step</c>) that is replayed, a file below tests that has the item's
/// last word, or a phrase of docs/compatibility.md that says why nothing does.
/// </summary>
public sealed partial class SurfaceTable
{
    private const string Exception = "compatibility: ";

    private readonly HashSet<string> _tests =
    [
        .. Repository
            .Files("tests", ".cs")
            .SelectMany(static file => Test().Matches(file.Text))
            .Select(static test => test.Groups[1].Value),
    ];

    private readonly HashSet<string> _steps =
    [
        .. from line in File.ReadLines(Path.Combine(Repository.Root, "tests/golden/scope.tsv"))
        let columns = line.Split('\t')
        where Replayed.Contains(columns[^1])
        select $"{columns[0]}/{columns[1]}",
    ];

    /// <summary>Owners whose steps must match when the recordings are replayed.</summary>
    private static HashSet<string> Replayed { get; } =
    [
        .. File.ReadLines(Path.Combine(Repository.Root, "tests/golden/floor.tsv"))
            .Where(static line => !line.StartsWith('#'))
            .Select(static line => line.Split('\t')[0]),
    ];

    [Fact]
    public void Every_row_is_driven_or_excused()
    {
        var page = File.ReadAllText(Path.Combine(Repository.Root, "docs/compatibility.md"));
        var rows = File.ReadLines(Path.Combine(Repository.Root, "tests/surface/core.tsv"))
            .Where(static line => !line.StartsWith('#'))
            .Select(static line => line.Split('\t'))
            .ToList();

        Assert.True(rows.Count > 700, "The table has lost rows.");
        Assert.Empty(
            from row in rows
            let driver = row[2]
            where
                !(
                    driver.StartsWith(Exception, StringComparison.Ordinal)
                        ? page.Contains(driver[Exception.Length..], StringComparison.Ordinal)
                        : IsDriven(row[1], driver)
                )
            select $"tests/surface/core.tsv: {row[1]}: there is no {driver}"
        );
    }

    private bool IsDriven(string item, string driver) =>
        driver.StartsWith("tests/", StringComparison.Ordinal)
            ? File.ReadAllText(Path.Combine(Repository.Root, driver)).Contains(LastWord(item), StringComparison.Ordinal)
        : driver.Contains('/', StringComparison.Ordinal) ? _steps.Contains(driver)
        : _tests.Contains(driver);

    /// <summary>The name of a method whole, and of a key its last part: configuration files nest the others.</summary>
    private static string LastWord(string item) =>
        item.Split(item.Contains(' ', StringComparison.Ordinal) ? ' ' : '.')[^1];

    [GeneratedRegex(@"^    public (?:async )?(?:void|Task) (\w+)\(", RegexOptions.Multiline)]
    private static partial Regex Test();
}
