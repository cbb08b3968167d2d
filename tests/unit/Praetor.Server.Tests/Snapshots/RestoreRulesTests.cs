using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Praetor.Model;
using Praetor.Model.Recovery;
using Praetor.Server.Snapshots;
using Praetor.TestKit.Documentation;
using Xunit;

namespace Praetor.Server.Tests.Snapshots;

/// <summary>A new setting or record needs a row in <see cref="RestoreRules"/> and in docs/reference/backups.md.</summary>
public sealed partial class RestoreRulesTests
{
    private static readonly string Guide = File.ReadAllText(ReferencePage.GetPath("backups.md"))
        .Split("\n## ")
        .Single(static it => it.StartsWith("What survives a restore", StringComparison.Ordinal));

    [Fact]
    public void Each_key_of_the_system_metadata_has_a_rule()
    {
        string[] otherTexts = [RecoveryKey.Prefix, Release.RevisionPrefix, "praetor-identity1"];

        Assert.Equal(
            Search(MetadataKey(), "Praetor.Model", "Praetor.State", "Praetor.Server")
                .Except(otherTexts)
                .Order(StringComparer.Ordinal),
            RestoreRules.Table.Select(static it => it.Key).Order(StringComparer.Ordinal)
        );
    }

    /// <summary>Bug: the stored data of 1.0.0 had three of the ten keys, so no test guarded the format of the others.</summary>
    [Fact]
    public void Recording_of_the_newest_release_has_each_key()
    {
        var releases = ReferencePage.GetPath("../../tests/recordings/releases");
        var newest = Directory
            .EnumerateFiles(releases, "machines.json", SearchOption.AllDirectories)
            .MaxBy(static it => Version.Parse(Directory.GetParent(it)?.Name.Split('-')[0] ?? ""));
        var recorded = Assert.IsType<JsonArray>(JsonNode.Parse(File.ReadAllText(newest ?? ""))?["metadata_keys"]);
        string[] keys = [.. recorded.GetValues<string>(), .. File.ReadLines($"{releases}/unreleased.txt")];

        Assert.All(
            RestoreRules.Table,
            row => Assert.Contains(keys, it => it.StartsWith(row.Key, StringComparison.Ordinal))
        );
    }

    [Fact]
    public void Guide_shows_each_rule() =>
        Assert.Equal(
            RestoreRules.Table.Select(static it => $"{it.Key}:{it.Rule}"),
            GuideRow()
                .Matches(Guide)
                .Select(static it => it.Result("$2:$1").Replace(" ", "", StringComparison.Ordinal)),
            StringComparer.OrdinalIgnoreCase
        );

    /// <summary>Some settings are stored in other tables, such as DNS access.</summary>
    [Fact]
    public void Guide_has_a_row_for_each_settings_command()
    {
        var commands = Search(SettingsCommand(), "Praetor", "Praetor.Cli").ToList();

        Assert.True(commands.Remove("settings show"));
        Assert.All(commands, static it => Assert.Contains($"(`{it}`)", Guide, StringComparison.Ordinal));
    }

    private static IEnumerable<string> Search(Regex pattern, params string[] projects) =>
        from project in projects
        from file in Directory.EnumerateFiles(
            ReferencePage.GetPath($"../../src/{project}"),
            "*.cs",
            SearchOption.AllDirectories
        )
        from match in pattern.Matches(File.ReadAllText(file))
        select match.Groups[1].Value;

    [GeneratedRegex("\"(praetor-[a-z0-9/-]*)")]
    private static partial Regex MetadataKey();

    [GeneratedRegex("Usage =>\\s+\"praetor (settings [a-z-]+)")]
    private static partial Regex SettingsCommand();

    [GeneratedRegex(@"\| ([A-Za-z ]+)\.[^|]*\|[^|]+\| `(praetor-[^`]+)` \|")]
    private static partial Regex GuideRow();
}
