using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>A new scenario or stage must also be added to the list that makes it run every night.</summary>
public sealed class NightlyRun
{
    [Fact]
    public void Stage_hunts_runs_every_simulation_scenario() =>
        Assert.Empty(
            FindWords("tests/simulation/Praetor.Simulation/SeedSweep.cs", "\"([a-z-]+)\" =>")
                .Except(FindWords("eng/stages.sh", "\"([a-z-]+) --seeds "))
        );

    [Fact]
    public void Nightly_workflow_runs_every_stage_of_the_level_full() =>
        Assert.Empty(
            FindWords("eng/test.sh", @"only_full=\(([^)]+)\)")
                .Except(FindWords(".github/workflows/nightly.yml", @" - ([a-z -]+)\r?\n"))
        );

    private static List<string> FindWords(string path, string pattern)
    {
        var matches = Regex.Matches(File.ReadAllText(Path.Combine(Repository.Root, path)), pattern);
        Assert.NotEmpty(matches);
        return [.. matches.SelectMany(match => match.Groups[1].Value.Split(' '))];
    }
}
