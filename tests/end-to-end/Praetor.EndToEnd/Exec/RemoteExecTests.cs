using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Exec;

/// <summary>Goal: an operator runs a command on all nodes. Method: a real agent and <c>consul exec</c>.</summary>
public sealed class RemoteExecTests
{
    [Fact]
    public async Task Command_runs_on_a_node_that_allows_it()
    {
        await using var agent = new AgentProcess(static _ => new JsonObject { ["disable_remote_exec"] = false });
        await agent.StartAsync();
        await using var exec = Program.Start(
            Repository.Binary,
            // A busy host needs more than Consul's two seconds.
            ["exec", $"-http-addr=127.0.0.1:{agent.HttpPort}", "-wait=10s", "echo out; echo err >&2; exit 7"]
        );
        await exec.ExitedAsync(TimeSpan.FromMinutes(2));

        Assert.Equal(2, exec.ExitCode);
        Assert.Contains("    alpha: out\n", exec.Output, StringComparison.Ordinal);
        Assert.Contains("    alpha: err\n", exec.Output, StringComparison.Ordinal);
        // It may come before the output, if both are read at once.
        Assert.Contains("==> alpha: finished with exit code 7\n", exec.Output, StringComparison.Ordinal);
        Assert.EndsWith("\n1 / 1 node(s) completed / acknowledged\n", exec.Output, StringComparison.Ordinal);
        Assert.Equal("[]", (await agent.GetJsonAsync("/v1/session/list")).ToJsonString());
    }
}
