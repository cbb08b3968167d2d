using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Audit;

public sealed class AuditSinkTests
{
    [Fact]
    public async Task Audit_log_on_stderr_does_not_redact_a_key_that_equals_the_token_while_ACLs_are_disabled()
    {
        await using var agent = new AgentProcess(_ => Sink("/dev/stderr"));
        await agent.StartAsync("sh", "-c", $"exec \"$@\" 2>{agent.DirectoryPath}/errors", "sh");
        await agent.PutAsync("/v1/kv/prod/db?token=prod/db", "1");
        await StopAsync(agent);

        Assert.Contains(
            "/v1/kv/prod/db",
            await File.ReadAllTextAsync($"{agent.DirectoryPath}/errors"),
            StringComparison.Ordinal
        );
    }

    /// <summary>
    /// The agent itself holds the reading end of the pipe. The events are several times what a pipe takes.
    /// </summary>
    [Fact]
    public async Task Unread_audit_pipe_neither_terminates_the_agent_nor_blocks_its_shutdown()
    {
        await using var agent = new AgentProcess(it => Sink($"{it.DirectoryPath}/pipe"));
        await agent.StartAsync("sh", "-c", "mkfifo $0; exec \"$@\" 9<>$0 >$0.out", $"{agent.DirectoryPath}/pipe");
        for (var request = 0; request < 200; request++)
        {
            using var response = await agent.Http.GetAsync("/v1/kv/" + new string('k', 500));
        }

        await StopAsync(agent);

        Assert.Contains(
            "a write was blocked",
            await File.ReadAllTextAsync($"{agent.DirectoryPath}/pipe.out"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Agent_exits_although_its_standard_output_is_not_read()
    {
        await using var agent = new AgentProcess(_ => new JsonObject { ["log_level"] = "info" });
        var pipe = $"{agent.DirectoryPath}/pipe";
        await agent.StartAsync("sh", "-c", "mkfifo $0; exec \"$@\" 1<>$0", pipe);
        // The start ends with the banner. Then dd writes until the pipe is full.
        await Program.RunAsync(
            "sh",
            "-c",
            "grep -q 'agent running' $0; ! dd if=/dev/zero of=$0 bs=1 oflag=nonblock",
            pipe
        );

        await StopAsync(agent);
    }

    private static async Task StopAsync(AgentProcess agent)
    {
        await agent.Process.SignalAsync("TERM");
        await agent.Process.ExitedAsync(TimeSpan.FromMinutes(2));
    }

    private static JsonObject Sink(string path) =>
        new()
        {
            ["audit"] = new JsonObject
            {
                ["enabled"] = true,
                ["sink"] = new JsonObject { ["main"] = new JsonObject { ["path"] = path } },
            },
        };
}
