using System.Security.Cryptography;

namespace Praetor.Packages.Tests.Api;

public sealed class OperatorTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    private readonly PraetorClient _client = agent.Client;

    [Fact]
    public async Task Status_and_Raft_configuration_name_the_same_leader()
    {
        var leader = await _client.Status.GetLeaderAsync();
        var server = Assert.Single(
            (await _client.Operator.GetRaftConfigurationAsync(new() { MaxStale = TimeSpan.FromSeconds(5) }))
                .Value
                .Servers
        );

        Assert.Equal([leader], await _client.Status.ListPeersAsync());
        Assert.Equal((leader, true), (server.Address, server.Leader));
        Assert.Equal(server.Node, (await _client.Agent.GetSelfAsync()).Config?.NodeName);
    }

    [Fact]
    public async Task Autopilot_is_configured_only_if_it_has_not_changed()
    {
        var configuration = (await _client.Operator.GetAutopilotConfigurationAsync()).Value;
        configuration.CleanupDeadServers = false;
        configuration.LastContactThreshold = TimeSpan.FromMilliseconds(1500);

        Assert.True(await _client.Operator.TrySetAutopilotConfigurationAsync(configuration, configuration.ModifyIndex));
        Assert.False(
            await _client.Operator.TrySetAutopilotConfigurationAsync(configuration, configuration.ModifyIndex)
        );

        var stored = (await _client.Operator.GetAutopilotConfigurationAsync()).Value;
        Assert.Equal(
            (false, configuration.LastContactThreshold),
            (stored.CleanupDeadServers, stored.LastContactThreshold)
        );
        await Eventually.TrueAsync(async () => (await _client.Operator.GetAutopilotHealthAsync()).Servers.Count == 1);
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

        Assert.Equal([next], (await keys.ListGossipKeysAsync(localOnly: true))[0].Keys.Keys);

        static string NewKey() => Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));
    }

    [Fact]
    public async Task Event_arrives_with_its_payload()
    {
        var fired = await _client.Events.FireAsync("deploy", new byte[] { 0, 255 });

        await Eventually.TrueAsync(async () => (await _client.Events.ListAsync("deploy")).Value.Count > 0);
        var received = Assert.Single((await _client.Events.ListAsync("deploy")).Value);
        Assert.Equal(fired.Id, received.Id);
        Assert.Equal([0, 255], received.Payload.ToArray());
    }

    [Fact]
    public async Task Coordinate_of_an_external_node_is_stored()
    {
        await _client.Catalog.ApplyRegistrationAsync(new() { Node = "far", Address = "203.0.113.1" });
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
    public async Task Node_enters_and_leaves_maintenance()
    {
        await _client.Agent.SetTokenAsync("agent", AgentProcess.RootToken);
        await _client.Agent.SetNodeMaintenanceAsync(true, "disk");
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

        async Task<JournalEvent> NewestAsync() =>
            (await _client.Journal.ListEventsAsync(name: "app/a", since: TimeSpan.FromHours(1), values: true))
                .Value
                .Events[0];
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Endpoints_of_Praetor_change_and_describe_the_cluster()
    {
        var node = (await _client.Agent.GetSelfAsync()).Config!.NodeName;
        await _client.Catalog.SendAgentCommandAsync(
            new()
            {
                Action = "register",
                Node = node,
                ServiceId = "ordered",
                ServiceName = "ordered",
                ServiceToken = AgentProcess.RootToken,
                Port = 80,
            }
        );
        await _client.KeyValue.PutStringAsync("a/needle", "a needle in hay");

        Assert.Equal(80, (await _client.Agent.GetServiceAsync("ordered")).Value?.Port);
        Assert.Equal("a/needle", Assert.Single((await _client.KeyValue.SearchAsync(contains: "needle")).Value).Key);
        Assert.NotEmpty(Assert.Single((await _client.Diagnostics.CompareServerStatesAsync()).Servers).Hash);
        await _client.Diagnostics.HoldClusterVersionAsync((await _client.Diagnostics.GetClusterVersionAsync()).Version);
        Assert.True((await _client.Diagnostics.GetClusterVersionAsync()).Held);
        await _client.Diagnostics.ReleaseClusterVersionAsync();
        await _client.KeyValue.GetAsync("a/needle");
        Assert.NotEmpty((await _client.Diagnostics.ListReadersAsync(key: "a/needle")).Readers);
        Assert.Equal(1, (await _client.Diagnostics.GetClusterStatusAsync()).Voters);
        Assert.InRange((await _client.Operator.GetUsageAsync()).Value["dc1"].Nodes, 1, 2);
    }
}
