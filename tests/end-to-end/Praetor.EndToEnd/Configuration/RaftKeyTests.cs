using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Configuration;

/// <summary>The configuration keys of Raft's log.</summary>
public sealed class RaftKeyTests
{
    [Fact]
    public async Task Segments_of_the_log_have_the_configured_size()
    {
        await using var agent = new AgentProcess(static _ => new JsonObject
        {
            ["raft_logstore"] = new JsonObject { ["wal"] = new JsonObject { ["segment_size_mb"] = 1 } },
        });
        await agent.StartAsync();
        for (var i = 0; i < 25; i++)
        {
            await agent.PutAsync($"/v1/kv/{i}", new string('x', 100_000));
        }

        Assert.Equal(3, Directory.GetFiles(Path.Combine(agent.DataDir, "raft", "log")).Length);

        await agent.KillAsync();
        File.Delete(Path.Combine(agent.ConfigDir, "50-test.json"));
        await agent.StartAsync();
        Assert.Equal(25, (await agent.GetJsonAsync("/v1/kv/?keys")).AsArray().Count);
    }

    [Fact]
    public async Task Log_is_verified_at_the_configured_interval()
    {
        await using var agent = new AgentProcess(static _ => new JsonObject
        {
            ["log_level"] = "debug",
            ["raft_logstore"] = new JsonObject
            {
                ["verification"] = new JsonObject { ["enabled"] = true, ["interval"] = "1s" },
            },
        });
        await agent.StartAsync();

        await Eventually.HoldsAsync(
            "the log is verified",
            () => Task.FromResult(agent.Process.Output),
            static log => log.Contains("verification checksum OK", StringComparison.Ordinal)
        );
    }
}
