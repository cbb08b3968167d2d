using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Golden;

/// <summary>
/// Goal: clients cannot tell the agent from a real Consul.
/// Method: recorded requests replayed against the binary; the share of matching responses must not fall below its
/// floor.
/// </summary>
public sealed class GoldenTests
{
    // What has to hold at every push, and what takes minutes more; all owners on demand, with
    // `tests/recordings/golden/run.py --all`.
    private static readonly string[] Owners = Repository.IsFull
        ? ["store", "gossip", "discovery", "acl", "surface", "cluster", "console", "mesh"]
        : ["store", "gossip", "discovery", "acl"];

    // Short scenarios that stand for the owner "mesh" at every push.
    private static readonly string[] MeshSlice =
    [
        "config_entries_graph",
        "config_entries_bad",
        "config_entries_api_gateway",
        "discovery_chain",
        "intentions",
        "peering_clusters",
    ];

    [Fact]
    public async Task Responses_match_the_recordings_and_the_number_of_matches_never_falls() =>
        await ReplayAsync([.. Owners.SelectMany(owner => new[] { "--owner", owner })]);

    [Fact]
    public async Task Recorded_responses_of_entries_and_intentions_match()
    {
        // A floor counts all scenarios of an owner, so a slice has none: no step of it may differ unless it is meant
        // to.
        string output = await ReplayAsync([
            "--owner",
            "mesh",
            .. MeshSlice.SelectMany(scenario => new[] { "--only", scenario }),
        ]);

        Assert.DoesNotContain(
            output.Split('\n'),
            line =>
                line.StartsWith("differs:", StringComparison.Ordinal)
                && !line.EndsWith("(intended)", StringComparison.Ordinal)
        );
    }

    private static async Task<string> ReplayAsync(string[] selection)
    {
        await using var replay = Program.Start(
            "python3",
            [
                Path.Combine(Repository.Root, "tests/recordings/golden/run.py"),
                "--binary",
                Repository.Binary,
                .. selection,
            ]
        );
        await replay.ExitedAsync(TimeSpan.FromMinutes(30));

        TestContext.Current.SendDiagnosticMessage(replay.Output);
        Assert.True(replay.ExitCode == 0, replay.Output + replay.Errors);
        await Console.Out.WriteLineAsync(replay.Output);
        return replay.Output;
    }
}
