using System.Globalization;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Clients;

/// <summary>
/// Goal: a PostgreSQL cluster whose state and elections are kept by the agent survives the loss of its leader.
/// </summary>
public sealed class PatroniTests
{
    [Fact]
    public async Task Patroni_elects_a_leader_and_another_one_when_its_host_dies()
    {
        await using var agent = new AgentProcess(static _ => new JsonObject { ["session_ttl_min"] = "5s" });
        await agent.StartAsync();
        await using var one = new PatroniMember("one", agent);
        await using var two = new PatroniMember("two", agent);
        one.Start();
        two.Start();

        var port = await LeaderPortAsync(agent, static _ => true);
        var (leader, follower) = port == one.Port ? (one, two) : (two, one);
        Assert.Equal("CREATE TABLE", await leader.QueryAsync("CREATE TABLE orders (id int)"));
        Assert.Equal("INSERT 0 1", await leader.QueryAsync("INSERT INTO orders VALUES (1)"));
        await HasOrdersAsync(follower, "1");

        await leader.KillAsync();
        await LeaderPortAsync(agent, found => found == follower.Port);
        Assert.Equal("INSERT 0 1", await follower.QueryAsync("INSERT INTO orders VALUES (2)"));

        // The host comes back and follows.
        leader.Start();
        await HasOrdersAsync(leader, "1\n2");
        Assert.Equal("t", await leader.QueryAsync("SELECT pg_is_in_recovery()"));
    }

    /// <summary>Finds the leader as applications do: by the tag that Patroni gives to its service.</summary>
    private static async Task<int> LeaderPortAsync(AgentProcess agent, Func<int, bool> isWanted)
    {
        var responses = await Eventually.HoldsAsync(
            "the wanted member leads",
            () => Dig.ShortAsync(agent.DnsPort, "primary.orders.service.consul", "SRV"),
            responses => responses is [var only] && isWanted(ParsePort(only))
        );
        return ParsePort(responses[0]);

        static int ParsePort(string srv) => int.Parse(srv.Split(' ')[2], CultureInfo.InvariantCulture);
    }

    private static Task HasOrdersAsync(PatroniMember member, string rows) =>
        Eventually.HoldsAsync(
            $"the member has the orders {rows}",
            () => member.QueryAsync("SELECT id FROM orders ORDER BY id"),
            found => found == rows
        );
}
