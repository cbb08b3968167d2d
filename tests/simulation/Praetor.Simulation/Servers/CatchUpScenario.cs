using Praetor.TestKit.Consensus;

namespace Praetor.Simulation.Servers;

/// <summary>
/// A follower misses some megabytes of writes and comes back on a link that is slow but moves: the transfer takes
/// several times as long as any timeout of Raft. The follower must catch up, by the log or by a snapshot, at about the
/// speed of the link and without an election.
/// </summary>
public sealed class CatchUpScenario
{
    // More than the entries that stay in the log behind a snapshot.
    private const int Writes = 40;

    // A batch or two may be rejected while the leader searches for the end of the follower's log.
    private const double SlowdownMax = 1.5;

    private readonly ServerWorld _world;
    private readonly Random _random;
    private readonly StateComparer _states;

    private CatchUpScenario(ServerWorld world, int seed) =>
        (_world, _random, _states) = (world, new Random(seed), new StateComparer(world));

    /// <exception cref="SimulationException">The follower does not catch up, or the leader changes.</exception>
    public static SimulationReport Run(int seed)
    {
        var world = new ServerWorld(seed);
        var scenario = new CatchUpScenario(world, seed);
        world.Run(() => scenario.RunAsync(compactsLog: seed % 2 == 0));
        return new SimulationReport(world.Time.Steps, Writes, Elections: 1, scenario._states.Compared);
    }

    private async Task RunAsync(bool compactsLog)
    {
        await Task.WhenAll(_world.Slots.Select(static slot => slot.StartAsync()));
        await _world.UntilAsync("a server leads", () => Task.FromResult(_world.Leader is not null));
        var leader = _world.Leader!; // Not null: waited for.
        var server = leader.Running!.Server; // Not null: it leads.
        var term = server.Raft.Term;
        var follower = _world.Slots.First(slot => slot != leader);
        await follower.CrashAsync(losesPower: false);

        var bytes = await WriteAsync(leader);
        if (compactsLog)
        {
            await _states.CompareAsync(leader);
        }

        var seconds = _random.Next(20, 60);
        _world.RaftBytesPerSecond = bytes / seconds;
        var (missed, began) = (server.Raft.Applied, _world.Time.Now);
        await follower.StartAsync();
        await _world.UntilAsync(
            "the follower catches up on a slow link",
            () => Task.FromResult(follower.Running?.Server.Raft.Applied >= missed)
        );
        if (_world.Time.Now - began is var took && took > TimeSpan.FromSeconds(seconds) * SlowdownMax)
        {
            throw new NoProgressException($"the follower needs {took} for what the link carries in {seconds} s");
        }

        await _states.ConvergeAsync();
        if (server.Raft.Term != term)
        {
            throw new SafetyException("a follower that catches up has caused an election");
        }

        // Servers that run stay in memory after the run, with their disks.
        foreach (var slot in _world.Slots)
        {
            await slot.CrashAsync(losesPower: false);
        }
    }

    /// <returns>The size of all values.</returns>
    private async Task<int> WriteAsync(ServerSlot leader)
    {
        var client = new SimulatedKvServer(_world, leader, _random);
        var value = new string('x', _random.Next(100_000, 200_000));
        for (var number = 0; number < Writes; number++)
        {
            if (await client.PutAsync($"large/{number}", value) is not true)
            {
                throw new NoProgressException("two healthy servers of three take no write");
            }
        }

        return Writes * value.Length;
    }
}
