using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Cluster;

/// <summary>
/// Goal: the log lines that people search for and that their scripts wait for are Consul's, and appear when Consul
/// writes them. Method: a server that waits for another one, then the second one, then a third that finds their
/// cluster.
/// </summary>
public sealed class LogLineTests
{
    [Fact]
    public async Task Log_has_the_lines_of_Consul_that_people_search_for()
    {
        await using var first = Server("s1", null);
        await using var second = Server("s2", first);
        await using var third = Server("s3", first);

        // 1. A server alone: it has started, and has no cluster to elect a leader in. The coordinate is first sent
        // after
        //    15 s to 30 s.
        first.Start();
        await HasAsync(
            first,
            "Consul agent running!",
            $"Started DNS server: address=127.0.0.1:{first.DnsPort} network=udp",
            $"Started DNS server: address=127.0.0.1:{first.DnsPort} network=tcp",
            "EventMemberJoin: s1 127.0.0.1",
            "entering follower state",
            "no known peers, aborting election",
            "failed to sync remote state",
            "No cluster leader",
            "Coordinate update error"
        );
        Assert.DoesNotContain("election won", first.Process.Output, StringComparison.Ordinal);

        // 2. Two servers bootstrap a cluster, and one of them leads.
        await second.StartAsync();
        await HasAsync(
            first,
            "EventMemberJoin: s2 127.0.0.1",
            $"Adding LAN server: server=\"s2 (Addr: tcp/127.0.0.1:{second.ServerPort}) (DC: dc1)\"",
            "New leader elected",
            "Synced node info"
        );
        var address = await first.Http.GetStringAsync("/v1/status/leader");
        var leader = address == $"\"127.0.0.1:{first.ServerPort}\"" ? first : second;
        await HasAsync(leader, "election won", "entering leader state", "cluster leadership acquired");

        // 3. A third server expects two as well, and must not bootstrap a cluster of its own.
        third.Start();
        await HasAsync(third, "Existing Raft peers reported by");
    }

    private static async Task HasAsync(AgentProcess agent, params string[] lines)
    {
        foreach (var line in lines)
        {
            await Eventually.HoldsAsync(
                $"the agent logs \"{line}\"",
                () => Task.FromResult(agent.Process.Output),
                output => output.Contains(line, StringComparison.Ordinal)
            );
        }
    }

    private static AgentProcess Server(string name, AgentProcess? join) =>
        new(_ => new JsonObject
        {
            ["node_name"] = name,
            ["bootstrap_expect"] = 2,
            ["retry_join"] = join is null ? [] : new JsonArray($"127.0.0.1:{join.SerfLanPort}"),
        });
}
