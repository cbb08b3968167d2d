using System.Diagnostics;
using System.Globalization;
using Praetor.Simulation.Servers;
using Praetor.TestKit;
using Praetor.TestKit.Consensus;
using Praetor.TestKit.Gossip;

namespace Praetor.Simulation;

/// <summary>Runs a scenario over a range of seeds, on all processors, and stops at the first that fails.</summary>
internal sealed record SeedSweep(string Name, Func<int, SimulationReport> Scenario, int FirstSeed, int Seeds)
{
    /// <returns>Null if the command line makes no sense.</returns>
    public static SeedSweep? TryParse(string[] args)
    {
        var values = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["--seed"] = TestSeeds.Shift(1).ToString(CultureInfo.InvariantCulture),
            ["--seeds"] = "100",
        };
        for (var at = 0; at + 1 < args.Length; at += 2)
        {
            values[args[at]] = args[at + 1];
        }

        Func<int, SimulationReport>? scenario = values.GetValueOrDefault("--scenario") switch
        {
            "raft" => RaftScenario.Raft,
            "restore" => RaftScenario.Restores,
            "disk" => RaftScenario.Disk,
            "servers" => ServerScenario.Run,
            "agent" => AgentScenario.Run,
            "mesh" => MeshScenario.Run,
            "expiry" => ExpiryScenario.Run,
            "stream" => StreamScenario.Run,
            "peering" => PeeringScenario.Run,
            "catch-up" => CatchUpScenario.Run,
            "versions" => VersionScenario.Run,
            "recovery" => RecoveryScenario.Run,
            "partial-faults" => PartialFaultScenario.Run,
            "members" => MemberScenario.Run,
            _ => null,
        };
        return
            args.Length % 2 == 0
            && values.Count == 3
            && scenario is not null
            && int.TryParse(values["--seed"], CultureInfo.InvariantCulture, out var seed)
            && int.TryParse(values["--seeds"], CultureInfo.InvariantCulture, out var seeds)
            && seed >= 0
            && seeds > 0
            ? new SeedSweep(values["--scenario"], scenario, seed, seeds)
            : null;
    }

    public SweepOutcome Run()
    {
        var began = Stopwatch.GetTimestamp();
        var reports = new SimulationReport?[Seeds];
        string? failure = null;
        var done = Parallel.For(
            0,
            Seeds,
            // Without a limit it takes every thread of the pool, and work that waits there keeps finished runs in
            // memory.
            new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount },
            (at, state) =>
            {
                try
                {
                    reports[at] = Scenario(FirstSeed + at);
                }
                catch (SimulationException caught)
                {
                    Interlocked.CompareExchange(ref failure, Describe(caught, FirstSeed + at), null);
                    state.Stop();
                }
            }
        );
        return new SweepOutcome(
            failure,
            [.. reports.OfType<SimulationReport>()],
            Stopwatch.GetElapsedTime(began),
            done.IsCompleted
        );
    }

    private string Describe(SimulationException failure, int seed) =>
        $"""
            {failure.Message}
            To repeat this simulation: dotnet run --project tests/simulation/Praetor.Simulation -- --scenario {Name} --seed {seed} --seeds 1
            """;
}

/// <summary>What a sweep found.</summary>
internal sealed record SweepOutcome(
    string? Failure,
    IReadOnlyList<SimulationReport> Reports,
    TimeSpan Took,
    bool IsComplete
)
{
    public string ToString(IFormatProvider format) =>
        Failure is not null
            ? "FAILED " + Failure
            : string.Create(
                format,
                $"{Reports.Count} seeds, {Reports.Sum(report => (long)report.Steps)} steps, {Reports.Sum(report => report.Acknowledged)} writes acknowledged, {Reports.Sum(report => report.Elections)} elections, {Reports.Sum(report => report.Reads)} reads confirmed, {Reports.Sum(report => report.RestoresUndone)} restores undone, {Took.TotalSeconds:F1} s: no property broken"
            );
}
