using Praetor.Foundation.Storage;
using Praetor.Model.Operations;
using Praetor.Model.Sessions;
using Praetor.Server.Tests.Running;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.Requests;

public sealed class NewLeaderTests
{
    /// <summary>
    /// Bug, from seed 219 of the simulation <c>servers</c>: without ACLs, a restarted server ran writes as soon as it
    /// was elected. It did not find a session that only its log had, and reported it as destroyed.
    /// </summary>
    [Fact]
    public void New_leader_decides_a_write_only_when_it_has_applied_its_log() =>
        Assert.All(
            Enumerable.Range(0, 20),
            static seed =>
            {
                var world = new SimWorld(seed);
                world.Run(() => DestroySessionAfterRestartAsync(world), TimeSpan.FromMinutes(1));
            }
        );

    private static async Task DestroySessionAfterRestartAsync(SimWorld world)
    {
        var disk = new MemoryDisk();
        var session = new Session { Node = "alpha", NodeChecks = [] };
        await using (var server = await RunningServer.StartAsync(world, disk))
        {
            await server.AwaitFirstRoundAsync();
            var id = await server.CallAsync(SessionMethods.Apply, new() { Op = SessionOp.Create, Session = session });
            session = session with { ID = id };
        }

        SynchronizationContext.SetSynchronizationContext(new RandomDelays(world));
        await using var restarted = await RunningServer.StartAsync(world, disk);
        while (await restarted.CallAsync(StatusMethods.Leader, new()) is "")
        {
            await Task.Yield();
        }

        await restarted.CallAsync(SessionMethods.Apply, new() { Op = SessionOp.Destroy, Session = session });

        Assert.Null((await restarted.CallAsync(SessionMethods.List, new())).Sessions);
    }
}
