using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>
/// Keeps tests/support/surface/core.tsv: every endpoint, parameter, command, key, name and message of Consul that an
/// agent has to serve, each with what drives it. That is the name of a test, a recorded step (<c>scenario/step</c>)
/// that is replayed, a file below tests that has the item's last word, or a phrase of docs/compatibility/ that says why
/// nothing does. A row may have several drivers, with commas between.
/// </summary>
public sealed partial class SurfaceTable
{
    private const string Core = "tests/support/surface/core.tsv";
    private const string Exception = "compatibility: ";

    // It takes the keys from a table. It shows that a key is rejected, warned of or reaches the settings, and not what
    // it does there.
    private const string TestOfAllKeys = "Every_config_key_of_Consul_is_read_from_JSON_and_HCL_into_the_configuration";

    // The text of a test's file, by the name of the test.
    private readonly ILookup<string, string> _tests = (
        from file in Repository.Files("tests", ".cs")
        from test in Test().Matches(file.Text)
        select (Name: test.Groups[1].Value, file.Text)
    ).ToLookup(static test => test.Name, static test => test.Text);

    private readonly HashSet<string> _steps =
    [
        .. from line in File.ReadLines(Path.Combine(Repository.Root, "tests/recordings/golden/scope.tsv"))
        let columns = line.Split('\t')
        where Replayed.Contains(columns[^1])
        select $"{columns[0]}/{columns[1]}",
    ];

    /// <summary>Owners whose steps must match when the recordings are replayed.</summary>
    private static HashSet<string> Replayed { get; } =
    [
        .. File.ReadLines(Path.Combine(Repository.Root, "tests/recordings/golden/floor.tsv"))
            .Where(static line => !line.StartsWith('#'))
            .Select(static line => line.Split('\t')[0]),
    ];

    /// <summary>
    /// A requirement of the mesh is a sentence, whose last word need not be in a file that drives it.
    /// </summary>
    [Theory]
    [InlineData(Core, 1200)]
    [InlineData("tests/support/surface/mesh-security.tsv", 28)]
    public void Every_row_has_a_test_or_a_reason_for_having_none(string table, int rowsMin)
    {
        var pages = string.Concat(Repository.Files("docs/compatibility", ".md").Select(static file => file.Text));
        var rows = Rows(table);

        Assert.True(rows.Count > rowsMin, "The table has lost rows.");
        Assert.Empty(
            from row in rows
            where
                !(
                    IsExcused(row)
                        ? pages.Contains(row[2][Exception.Length..], StringComparison.Ordinal)
                        : Drivers(row).All(driver => IsDriven(table == Core ? row[1] : "", driver))
                )
            select $"{table}: {row[1]}: there is no {row[2]}"
        );
    }

    /// <summary>A test of a component that is handed its settings does not show that the key reaches them.</summary>
    [Fact]
    public void Every_config_key_or_its_flag_appears_in_one_of_its_listed_tests()
    {
        var flags = KeyWithFlag()
            .Matches(Read("docs/reference/config.md"))
            .ToLookup(static key => key.Groups[1].Value, static key => key.Groups[2].Value);
        var keys = Rows(Core)
            .Where(static row => row[0] == "config" && !row[1].Contains(' ', StringComparison.Ordinal))
            .ToList();

        Assert.True(keys.Count > 300, "The table has lost keys.");
        Assert.Empty(
            from row in keys
            where !IsExcused(row) && row[2] != TestOfAllKeys
            let names = string.Join('|', flags[row[1]].Append(LastWord(row[1])).Select(Regex.Escape))
            where !Drivers(row).SelectMany(ReadTexts).Any(text => Regex.IsMatch(text, $@"(?<![\w-])({names})(?![\w-])"))
            select $"{Core}: {row[1]}: {row[2]} does not set the key"
        );
    }

    private static List<string[]> Rows(string table) =>
        [
            .. File.ReadLines(Path.Combine(Repository.Root, table))
                .Where(static line => !line.StartsWith('#'))
                .Select(static line => line.Split('\t')),
        ];

    private static bool IsExcused(string[] row) => row[2].StartsWith(Exception, StringComparison.Ordinal);

    private static string[] Drivers(string[] row) => row[2].Split(", ");

    private bool IsDriven(string item, string driver) =>
        driver.StartsWith("tests/", StringComparison.Ordinal)
            ? Read(driver).Contains(LastWord(item), StringComparison.Ordinal)
        : driver.Contains('/', StringComparison.Ordinal) ? _steps.Contains(driver)
        : _tests.Contains(driver);

    private IEnumerable<string> ReadTexts(string driver) =>
        driver.Split('/') switch
        {
            ["tests", ..] => [Read(driver)],
            [var scenario, _] => [Read($"tests/recordings/golden/scenarios/{scenario}.json")],
            _ => _tests[driver],
        };

    private static string Read(string path) => File.ReadAllText(Path.Combine(Repository.Root, path));

    /// <summary>
    /// The name of an RPC method whole, and of a gRPC method or a key its last part: files name the others apart.
    /// </summary>
    private static string LastWord(string item) =>
        item.Split(
                item.StartsWith("gRPC ", StringComparison.Ordinal) ? '/'
                : item.Contains(' ', StringComparison.Ordinal) ? ' '
                : '.'
            )[^1]
            .Replace("[]", "", StringComparison.Ordinal);

    [GeneratedRegex(@"^    public (?:async )?(?:void|Task) (\w+)\(", RegexOptions.Multiline)]
    private static partial Regex Test();

    // | `key` | type | default | `-flag` |
    [GeneratedRegex(@"^\| `([^`]+)` \|.* Flag: `(-[^`]+)`", RegexOptions.Multiline)]
    private static partial Regex KeyWithFlag();
}
