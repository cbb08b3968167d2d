using System.Security.Cryptography;

namespace Praetor.Packages.Tests.Api;

public sealed class OperatorTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    private readonly PraetorClient _client = agent.Client;

    [Fact]
    public async Task Status_and_Raft_configuration_name_the_same_leader()
    {
        var leader = (await _client.Status.GetLeaderAsync()).Value;
        var server = Assert.Single(
            (await _client.Operator.GetRaftConfigurationAsync(new() { Consistency = Consistency.Stale })).Value.Servers
        );

        Assert.Equal([leader], (await _client.Status.ListPeersAsync()).Value);
        Assert.Equal((leader, true), (server.Address, server.Leader));
        Assert.Equal(server.Node, (await _client.Agent.GetSelfAsync()).Value.Config?.NodeName);
        var nodes = await _client.Catalog.ListNodesAsync(new() { MaxStale = TimeSpan.FromSeconds(5) });
        Assert.Contains(nodes.Value, it => it.Name == server.Node);
    }

    [Fact]
    public async Task Autopilot_is_configured_only_if_it_has_not_changed()
    {
        var configuration = (await _client.Operator.GetAutopilotConfigurationAsync()).Value;
        configuration.CleanupDeadServers = false;
        configuration.LastContactThreshold = TimeSpan.FromMilliseconds(1500);

        Assert.True(await _client.Operator.TrySetAutopilotConfigurationAsync(configuration));
        Assert.False(await _client.Operator.TrySetAutopilotConfigurationAsync(configuration));

        var stored = (await _client.Operator.GetAutopilotConfigurationAsync()).Value;
        Assert.Equal(
            (false, configuration.LastContactThreshold),
            (stored.CleanupDeadServers, stored.LastContactThreshold)
        );
        await Eventually.TrueAsync(async () =>
            (await _client.Operator.GetAutopilotHealthAsync()).Value.Servers.Count == 1
        );
    }

    [Fact]
    public async Task Gossip_key_is_rotated()
    {
        var (old, next) = (NewKey(), NewKey());
        await using var encrypted = new AgentProcess { Configuration = $"encrypt = \"{old}\"" };
        await encrypted.InitializeAsync();
        var keys = encrypted.Client.Operator;

        await keys.InstallGossipKeyAsync(next);
        await keys.UseGossipKeyAsync(next);
        await keys.RemoveGossipKeyAsync(old);

        Assert.Equal([next], (await keys.ListGossipKeysAsync(new() { LocalOnly = true })).Value[0].Keys.Keys);

        static string NewKey() => Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));
    }

    [Fact]
    public async Task Event_arrives_with_its_payload()
    {
        var fired = await _client.Events.FireAsync("deploy", new byte[] { 0, 255 });

        await Eventually.TrueAsync(async () =>
            (await _client.Events.ListAsync(new() { Name = "deploy" })).Value.Count > 0
        );
        var received = Assert.Single((await _client.Events.ListAsync(new() { Name = "deploy" })).Value);
        Assert.Equal(fired.Id, received.Id);
        Assert.Equal([0, 255], received.Payload.ToArray());
    }

    [Fact]
    public async Task Coordinate_of_an_external_node_is_stored()
    {
        await _client.Catalog.RegisterAsync(new() { Node = "far", Address = "203.0.113.1" });
        Assert.Empty((await _client.Coordinates.ListForNodeAsync("far")).Value);

        await _client.Coordinates.UpdateAsync(
            new()
            {
                Node = "far",
                Coord = new() { Vec = new double[8], Height = 0.25 },
            }
        );

        await Eventually.TrueAsync(async () =>
            (await _client.Coordinates.ListForNodeAsync("far")).Value is [{ Coord.Height: 0.25 }]
        );
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Networks_for_external_checks_are_stored()
    {
        await Eventually.TrueAsync(async () => (await _client.Operator.GetClusterVersionAsync()).Value.Version > 0);
        await _client.Operator.SetExternalChecksAsync(new() { Networks = ["203.0.113.0/24"] });
        Assert.Equal(["203.0.113.0/24"], (await _client.Operator.GetExternalChecksAsync()).Value.Networks);
    }

    [Fact]
    public async Task Node_enters_and_leaves_maintenance()
    {
        await _client.Agent.SetTokenAsync("agent", AgentProcess.RootToken);
        await _client.Agent.SetNodeMaintenanceAsync(true, new() { Reason = "disk" });
        Assert.Equal("disk", (await _client.Agent.ListChecksAsync()).Value["_node_maintenance"].Notes);
        await _client.Agent.SetNodeMaintenanceAsync(false);
        Assert.Empty((await _client.Agent.ListChecksAsync()).Value);
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Journal_keeps_old_values_until_they_are_purged()
    {
        await _client.Journal.SetPrefixesAsync(new() { Keep = ["app/"], Except = [] });
        await _client.KeyValue.PutStringAsync("app/a", "1");
        await _client.KeyValue.PutStringAsync("app/a", "2");

        Assert.Equal(["app/"], (await _client.Journal.GetPrefixesAsync()).Value.Keep);
        Assert.Equal("1"u8.ToArray(), (await NewestAsync()).Before?.Value.ToArray());
        await _client.Journal.PurgeValuesAsync("app/a");
        Assert.Null((await NewestAsync()).Before);

        async Task<JournalEvent> NewestAsync() => (
                await _client.Journal.ListEventsAsync(
                    new()
                    {
                        Name = "app/a",
                        Since = TimeSpan.FromHours(1),
                        Values = true,
                    }
                )
            ).Value.Events[0];
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Cluster_version_is_held_and_released()
    {
        await _client.Operator.HoldClusterVersionAsync(
            $"{(await _client.Operator.GetClusterVersionAsync()).Value.Version}"
        );
        Assert.True((await _client.Operator.GetClusterVersionAsync()).Value.Held);
        await _client.Operator.ReleaseClusterVersionAsync();

        Assert.InRange((await _client.Operator.GetUsageAsync()).Value["dc1"].Nodes, 1, 2);
    }
}
