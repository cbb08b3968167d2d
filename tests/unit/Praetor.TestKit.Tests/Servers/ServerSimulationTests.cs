using Praetor.Simulation.Servers;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

public sealed class ServerSimulationTests
{
    /// <summary>A failure names its seed; docs/testing.md says how to replay it.</summary>
    [Fact]
    public void Servers_break_no_property_in_simulated_runs() =>
        Parallel.ForEach(TestSeeds.Range(1, Effort.IsFull ? 100 : 40), static seed => ServerScenario.Run(seed));

    [Fact]
    public void Shared_reads_of_a_client_agent_break_no_property_in_simulated_runs() =>
        Parallel.ForEach(TestSeeds.Range(1, Effort.IsFull ? 40 : 4), static seed => AgentScenario.Run(seed));

    [Fact]
    public void Mesh_of_two_datacenters_breaks_no_property_in_simulated_runs() =>
        Parallel.ForEach(TestSeeds.Range(1, Effort.IsFull ? 40 : 2), static seed => MeshScenario.Run(seed));

    [Fact]
    public void Change_streams_break_no_property_in_simulated_runs() =>
        Parallel.ForEach(TestSeeds.Range(1, Effort.IsFull ? 20 : 2), static seed => StreamScenario.Run(seed));

    [Fact]
    public void Peered_clusters_break_no_property_in_simulated_runs() =>
        Parallel.ForEach(TestSeeds.Range(1, Effort.IsFull ? 20 : 1), static seed => PeeringScenario.Run(seed));

    /// <summary>
    /// Bug: a node got an ID and lost it again. The importer received the ID with one service and kept it, because the
    /// node's other service looked unchanged to the exporter.
    /// </summary>
    [Fact]
    public void Peer_gets_a_node_again_whose_change_was_undone() => PeeringScenario.Run(6);

    [Fact]
    public void An_older_server_breaks_no_property_in_simulated_runs() =>
        Parallel.ForEach(TestSeeds.Range(1, Effort.IsFull ? 40 : 4), static seed => VersionScenario.Run(seed));

    [Fact]
    public void Old_servers_that_return_after_a_recovery_harm_neither_cluster() =>
        Parallel.ForEach(TestSeeds.Range(1, Effort.IsFull ? 54 : 6), static seed => RecoveryScenario.Run(seed));

    [Fact]
    public void Clients_avoid_a_server_that_half_works_and_overload_causes_no_election() =>
        Parallel.ForEach(TestSeeds.Range(1, Effort.IsFull ? 100 : 10), static seed => PartialFaultScenario.Run(seed));

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void A_follower_catches_up_on_a_slow_link_by_the_log_or_by_a_snapshot(int seed) =>
        CatchUpScenario.Run(TestSeeds.Shift(seed));

    [Fact]
    public void Servers_that_all_start_again_have_a_leader_before_an_election_timeout()
    {
        var world = new ServerWorld(seed: 1);
        world.Run(async () =>
        {
            await Task.WhenAll(world.Slots.Select(static slot => slot.StartAsync()));
            await world.Pools.PassAsync(TimeSpan.FromSeconds(15));
            await Task.WhenAll(world.Slots.Select(static slot => slot.CrashAsync(losesPower: true)));
            await Task.WhenAll(world.Slots.Select(static slot => slot.StartAsync()));
            await world.Pools.PassAsync(TimeSpan.FromMilliseconds(600));
            Assert.NotNull(world.Leader);
        });
    }

    [Fact]
    public void Same_seed_gives_the_same_run() => Assert.Equal(ServerScenario.Run(1), ServerScenario.Run(1));
}
