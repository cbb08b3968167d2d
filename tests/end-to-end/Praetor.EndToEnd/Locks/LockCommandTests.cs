using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Locks;

/// <summary>The command <c>lock</c>, with several processes that want the same lock of a real agent.</summary>
public sealed class LockCommandTests : IAsyncLifetime
{
    private readonly AgentProcess _agent = new();

    public async ValueTask InitializeAsync() => await _agent.StartAsync();

    public ValueTask DisposeAsync() => _agent.DisposeAsync();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task No_more_commands_run_at_once_than_may_hold_the_lock(int limit)
    {
        var log = Path.Combine(_agent.DirectoryPath, "log");
        var contenders = Enumerable
            .Range(0, 6)
            .Select(_ => Lock($"-n={limit}", "jobs/one", $"echo + >> {log}; sleep 0.1; echo - >> {log}"))
            .ToList();
        foreach (var contender in contenders)
        {
            await contender.ExitedAsync(TimeSpan.FromSeconds(60));
            Assert.True(contender.ExitCode == 0, contender.Errors + contender.Output);
            await contender.DisposeAsync();
        }

        var (running, most) = (0, 0);
        foreach (var line in await File.ReadAllLinesAsync(log))
        {
            running += line == "+" ? 1 : -1;
            most = Math.Max(most, running);
        }

        Assert.Equal(0, running);
        Assert.InRange(most, 1, limit);
        // Nothing is left in the store.
        Assert.Equal("[]", await _agent.Http.GetStringAsync("/v1/session/list"));
        using var keys = await _agent.Http.GetAsync("/v1/kv/jobs?keys");
        Assert.Equal(System.Net.HttpStatusCode.NotFound, keys.StatusCode);
    }

    [Fact]
    public async Task The_command_is_ended_when_the_lock_is_lost()
    {
        var mark = Path.Combine(_agent.DirectoryPath, "ended");
        var script = $"trap 'touch {mark}; exit' TERM; echo trapped; sleep 60 & wait";
        await using var holder = Lock("-verbose", "jobs/two", script);
        await holder.WritesAsync("trapped");
        using var removed = await _agent.Http.DeleteAsync("/v1/kv/jobs/two?recurse");

        await holder.ExitedAsync(TimeSpan.FromSeconds(30));

        Assert.Equal(1, holder.ExitCode);
        Assert.Contains("Lock lost, killing child", holder.Output, StringComparison.Ordinal);
        Assert.True(File.Exists(mark));
    }

    [Fact]
    public async Task An_interrupt_ends_the_command_and_frees_the_lock_at_once()
    {
        await using var holder = Lock("-verbose", "jobs/three", "sleep 60");
        await Eventually.HoldsAsync(
            "the command runs",
            () => Task.FromResult(holder.Output),
            static output => output.Contains("Starting handler", StringComparison.Ordinal)
        );
        await holder.SignalAsync("TERM");
        await using var next = Lock("-timeout=10s", "jobs/three", "true");
        await next.ExitedAsync(TimeSpan.FromSeconds(30));

        Assert.True(next.ExitCode == 0, next.Errors);
    }

    /// <summary>Bug: only the shell was waited for, and the program ran on beside the next holder.</summary>
    [Fact]
    public async Task Child_of_the_shell_that_ignores_SIGTERM_is_killed()
    {
        var file = Path.Combine(_agent.DirectoryPath, "in-use");
        await using var holder = Lock(
            "jobs/four",
            $"flock {file} sh -c 'trap \"\" TERM; echo runs; exec sleep 120'; true"
        );
        await holder.WritesAsync("runs");

        await holder.SignalAsync("TERM");

        // The file stays locked as long as the program runs.
        await Program.RunAsync("flock", file, "true");
    }

    private Program Lock(params string[] arguments) =>
        Program.Start(Repository.Binary, ["lock", $"-http-addr=127.0.0.1:{_agent.HttpPort}", .. arguments]);
}
