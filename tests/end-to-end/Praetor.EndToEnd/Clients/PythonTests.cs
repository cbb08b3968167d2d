using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Clients;

/// <summary>Goal: programs that were written with Debian's python3-consul do their work with this agent.</summary>
public sealed class PythonTests
{
    [Fact]
    public async Task Python_workers_elect_a_leader_watch_a_KV_setting_and_discover_each_other()
    {
        await using var agent = new AgentProcess();
        await agent.StartAsync();
        await using var first = Worker(agent, "first");
        await first.WritesAsync("leads");
        await first.WritesAsync("color none");

        await using var second = Worker(agent, "second");
        await first.WritesAsync("workers first second");
        await second.WritesAsync("workers first second");

        await agent.PutAsync("/v1/kv/workers/color", "blue");
        await first.WritesAsync("color blue");
        await second.WritesAsync("color blue");
        Assert.DoesNotContain("leads", second.Output, StringComparison.Ordinal);

        // The check of the first worker is no longer passed and becomes critical, which ends its session and releases
        // its lock.
        await first.KillAsync();
        await second.WritesAsync("workers second");
        await second.WritesAsync("leads");
    }

    // Debian installs the package for its own Python only.
    private static Program Worker(AgentProcess agent, string name) =>
        Program.Start(
            "/usr/bin/python3",
            [
                Path.Combine(Repository.Root, "tests/end-to-end/Praetor.EndToEnd/Clients/worker.py"),
                $"{agent.HttpPort}",
                name,
            ]
        );
}
