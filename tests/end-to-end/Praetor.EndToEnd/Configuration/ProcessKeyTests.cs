using System.Globalization;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Configuration;

/// <summary>The configuration keys that concern the agent's process: its log, its process ID and its reloads.</summary>
public sealed class ProcessKeyTests
{
    [Fact]
    public async Task The_log_goes_to_a_file_and_the_process_ID_to_another()
    {
        await using var agent = new AgentProcess(static agent => new JsonObject
        {
            ["log_file"] = agent.DirectoryPath + "/",
            ["pid_file"] = Path.Combine(agent.DirectoryPath, "agent.pid"),
        });
        await agent.StartAsync();

        Assert.Equal(
            agent.Process.Id.ToString(CultureInfo.InvariantCulture),
            await File.ReadAllTextAsync(Path.Combine(agent.DirectoryPath, "agent.pid"))
        );
        await Eventually.HoldsAsync(
            "the file has the agent's log",
            () => File.ReadAllTextAsync(Path.Combine(agent.DirectoryPath, "consul.log")),
            static log => log.Contains("[INFO]  agent: Consul agent running!", StringComparison.Ordinal)
        );

        await agent.Process.SignalAsync("TERM");
        await agent.Process.ExitedAsync(TimeSpan.FromSeconds(30));
        Assert.False(File.Exists(Path.Combine(agent.DirectoryPath, "agent.pid")));
    }

    [Fact]
    public async Task A_changed_file_is_loaded_without_a_signal()
    {
        await using var agent = new AgentProcess(static _ => new JsonObject { ["auto_reload_config"] = true });
        await agent.StartAsync();

        agent.WriteConfig("60-service.json", new JsonObject { ["service"] = new JsonObject { ["name"] = "late" } });

        await Eventually.HoldsAsync(
            "the reload registers the service",
            () => agent.Http.GetStringAsync("/v1/agent/services"),
            static services => services.Contains("late", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task The_log_is_JSON_and_its_old_files_are_deleted()
    {
        await using var agent = new AgentProcess(static agent => new JsonObject
        {
            ["log_file"] = agent.DirectoryPath + "/",
            ["log_json"] = true,
            ["log_level"] = "DEBUG",
            ["log_rotate_bytes"] = 400,
            ["log_rotate_max_files"] = 2,
        });
        await agent.StartAsync();

        var lines = await File.ReadAllLinesAsync(Path.Combine(agent.DirectoryPath, "consul.log"));
        Assert.All(lines, static line => Assert.NotNull(JsonNode.Parse(line)?["@message"]));
        // Each line is about half of a file: the start alone has filled dozens.
        await Eventually.HoldsAsync(
            "two old files are kept",
            () => Task.FromResult(Directory.GetFiles(agent.DirectoryPath, "consul-*.log").Length),
            static count => count == 2
        );
    }

    [Theory]
    [InlineData(true, "Graceful shutdown disabled. Exiting")]
    [InlineData(false, "serf: lan: EventMemberLeave: alpha")]
    public async Task An_interrupt_leaves_the_cluster_unless_that_is_disabled(bool skips, string line)
    {
        await using var agent = new AgentProcess(_ => new JsonObject
        {
            ["skip_leave_on_interrupt"] = skips,
            ["performance"] = new JsonObject { ["leave_drain_time"] = "10ms" },
        });
        await agent.StartAsync();

        await agent.Process.SignalAsync("INT");
        await agent.Process.ExitedAsync(TimeSpan.FromSeconds(30));

        Assert.Contains(line, agent.Process.Output, StringComparison.Ordinal);
    }

    /// <summary>Bug: the file was written before the data directory was locked.</summary>
    [Fact]
    public async Task Second_agent_does_not_overwrite_the_PID_file_of_the_first()
    {
        await using var agent = new AgentProcess(static agent => new JsonObject
        {
            ["pid_file"] = Path.Combine(agent.DirectoryPath, "agent.pid"),
        });
        await agent.StartAsync();

        await using var second = Program.Start(Repository.Binary, ["agent", "-config-dir", agent.ConfigDir]);
        await second.ExitedAsync(TimeSpan.FromSeconds(60));

        Assert.Equal(
            $"{agent.Process.Id}",
            await File.ReadAllTextAsync(Path.Combine(agent.DirectoryPath, "agent.pid"))
        );
    }

    /// <summary>Bug: each loop that logged ended, and the agent went on without it.</summary>
    [Fact]
    public async Task Checks_continue_while_standard_output_is_full()
    {
        await using var agent = new AgentProcess();
        await agent.StartAsync("/bin/sh", "-c", "exec \"$0\" \"$@\" > /dev/full");

        await ExpireCheckAsync(agent);
    }

    [Fact]
    public async Task Checks_continue_while_the_log_file_may_not_be_replaced()
    {
        await using var agent = new AgentProcess(static agent => new JsonObject
        {
            ["log_file"] = agent.DirectoryPath + "/",
            ["log_rotate_bytes"] = 1,
            ["log_rotate_max_files"] = 1,
        });
        // Root ignores the mode of a directory while it has this capability.
        await agent.StartAsync(
            Environment.IsPrivilegedProcess ? ["setpriv", "--inh-caps=-all", "--bounding-set=-dac_override"] : []
        );
        await Program.RunAsync("chmod", "u-w", agent.DirectoryPath);

        await ExpireCheckAsync(agent);
        await Eventually.HoldsAsync(
            "the loss is reported",
            () => Task.FromResult(agent.Process.Output),
            static output => output.Contains("Log entries are missing in log_file", StringComparison.Ordinal)
        );
        await Program.RunAsync("chmod", "u+w", agent.DirectoryPath);
    }

    /// <summary>The loop of the checks logs an expiry before it changes the status.</summary>
    private static async Task ExpireCheckAsync(AgentProcess agent)
    {
        await agent.PutAsync("/v1/agent/check/register", """{"Name":"c","TTL":"100ms","Status":"passing"}""");
        await Eventually.HoldsAsync(
            "the check expires",
            () => agent.Http.GetStringAsync("/v1/agent/checks"),
            static checks => checks.Contains("TTL expired", StringComparison.Ordinal)
        );
    }
}
