using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Durability;

/// <summary>
/// Signals at any moment of an agent's life, and a second agent on the data directory of a running one.
/// </summary>
public sealed class SignalTests
{
    [Theory]
    [InlineData("TERM")]
    [InlineData("INT")]
    [InlineData("HUP")]
    public async Task A_signal_during_the_start_is_not_an_error(string signal)
    {
        for (var steps = 0; steps < 8; steps++)
        {
            await using var agent = new AgentProcess();
            agent.Start();
            var process = agent.Process;
            // The first signal comes as soon as the agent begins to start, the next ones a little later each time.
            await Eventually.HoldsAsync(
                "the agent locks its data directory",
                () => Task.FromResult(File.Exists(Path.Combine(agent.DataDir, "agent.lock"))),
                static isLocked => isLocked
            );
            for (var step = 0; step < steps; step++)
            {
                await Program.RunAsync("true");
            }

            await process.SignalAsync(signal);
            if (signal == "HUP")
            {
                await process.SignalAsync("TERM");
            }

            await process.ExitedAsync(TimeSpan.FromSeconds(30));
            Assert.Equal(1, process.ExitCode);
            Assert.DoesNotContain("nhandled", process.Errors, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Agent_handles_signals_that_the_shell_ignores_for_background_jobs()
    {
        await using var agent = new AgentProcess();
        // As a script does it: SIGINT and SIGHUP are ignored when the agent starts.
        await agent.StartAsync("sh", "-c", "trap '' INT HUP; exec \"$@\"", "sh");
        agent.WriteConfig(
            "60-service.json",
            new System.Text.Json.Nodes.JsonObject
            {
                ["service"] = new System.Text.Json.Nodes.JsonObject { ["name"] = "late" },
            }
        );

        await agent.Process.SignalAsync("HUP");
        await Eventually.HoldsAsync(
            "the reload registers the service",
            () => agent.Http.GetStringAsync("/v1/agent/services"),
            static services => services.Contains("late", StringComparison.Ordinal)
        );

        await agent.Process.SignalAsync("INT");
        await agent.Process.ExitedAsync(TimeSpan.FromSeconds(30));
    }

    [Fact]
    public async Task A_second_agent_on_the_same_data_directory_changes_nothing_in_it()
    {
        await using var agent = new AgentProcess();
        await agent.StartAsync();
        var before = Files(agent.DataDir);

        await using var second = Program.Start(
            Repository.Binary,
            [
                "agent",
                "-config-dir",
                agent.ConfigDir,
                "-node-id",
                "99999999-2222-3333-4444-555555555555",
                "-encrypt",
                "pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s=",
                "-bind",
                "127.0.0.2",
            ],
            agent.DirectoryPath
        );
        await second.ExitedAsync(TimeSpan.FromSeconds(30));

        Assert.Equal(1, second.ExitCode);
        Assert.Contains("another process is using the data directory", second.Errors, StringComparison.Ordinal);
        Assert.Equal(before, Files(agent.DataDir));
        await agent.KillAsync();
        await agent.StartAsync();
    }

    /// <summary>The files that only a start writes, with their content.</summary>
    private static SortedList<string, string> Files(string directory) =>
        new(
            Directory
                .EnumerateFiles(directory, "*", SearchOption.AllDirectories)
                .Where(static path => Path.GetFileName(path) is "node-id" or "local.keyring" or "remote.keyring")
                .ToDictionary(static path => path, File.ReadAllText, StringComparer.Ordinal),
            StringComparer.Ordinal
        );
}
