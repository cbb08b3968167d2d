using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Configuration;

/// <summary>The <c>watches</c> of configuration files, with a real agent and real commands.</summary>
public sealed class WatchTests
{
    [Fact]
    public async Task A_handler_runs_on_each_change_and_a_reload_replaces_the_watches()
    {
        await using var agent = new AgentProcess(static agent => Watches(agent, "first"));
        await agent.StartAsync();

        await agent.PutAsync("/v1/kv/first", "1");
        await HandledAsync(agent, "first", "\"MQ==\"");
        await agent.PutAsync("/v1/kv/first", "2");
        await HandledAsync(agent, "first", "\"Mg==\"");

        agent.WriteConfig("50-test.json", Watches(agent, "second"));
        await agent.PutAsync("/v1/agent/reload", "");
        await agent.PutAsync("/v1/kv/second", "3");
        await HandledAsync(agent, "second", "\"Mw==\"");
    }

    private static JsonObject Watches(AgentProcess agent, string key) =>
        new()
        {
            ["watches"] = new JsonArray(
                new JsonObject
                {
                    ["type"] = "key",
                    ["key"] = key,
                    ["handler"] = $"cat >> {Path.Combine(agent.DirectoryPath, key)}",
                }
            ),
        };

    private static Task HandledAsync(AgentProcess agent, string key, string value)
    {
        var file = Path.Combine(agent.DirectoryPath, key);
        return Eventually.HoldsAsync(
            $"the handler of {key} gets {value}",
            async () => File.Exists(file) ? await File.ReadAllTextAsync(file) : "",
            text => text.Contains(value, StringComparison.Ordinal)
        );
    }
}
