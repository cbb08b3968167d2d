using Praetor.Foundation.Storage;
using Praetor.Model.Catalog;
using Praetor.Model.Sessions;
using Praetor.Server.Tests.Running;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.Sessions;

public sealed class SerfHealthWaitTests
{
    /// <summary>Bug: <c>praetor lock</c> failed if it began right after the first election.</summary>
    [Fact]
    public async Task Session_of_a_live_agent_is_created_when_the_leader_has_registered_its_check()
    {
        await using var server = await RunningServer.StartAsync();
        // The leader writes its own check again in its next round.
        await server.CallAsync(
            CatalogMethods.Deregister,
            new DeregisterRequest { Node = "alpha", CheckID = "serfHealth" }
        );

        Assert.NotEmpty(await server.CallAsync(SessionMethods.Apply, BuildSession("alpha")));
    }

    /// <summary>
    /// Bug: after a restore into a server with a new node ID, a session failed with "Check 'serfHealth' is in critical
    /// state", or the replacement of the old node invalidated it.
    /// </summary>
    [Theory]
    [InlineData(HealthStatus.Passing)]
    [InlineData(HealthStatus.Critical)]
    public void Session_of_an_agent_with_a_new_ID_is_created_when_the_leader_has_replaced_the_old_node(string status)
    {
        var world = new SimWorld(1);
        world.Run(
            async () =>
            {
                await using var server = await RunningServer.StartAsync(world, new MemoryDisk());
                await server.AwaitFirstRoundAsync();
                await server.CallAsync(CatalogMethods.Deregister, new DeregisterRequest { Node = "alpha" });
                await server.CallAsync(CatalogMethods.Register, BuildOldNode(status));
                var before = world.Now;

                var id = await server.CallAsync(SessionMethods.Apply, BuildSession("alpha"));

                Assert.InRange(world.Now - before, TimeSpan.Zero, TimeSpan.FromSeconds(2));
                await Task.Delay(TimeSpan.FromSeconds(3), world);
                Assert.Equal(id, Assert.Single((await server.CallAsync(SessionMethods.List, new())).Sessions ?? []).ID);
            },
            TimeSpan.FromMinutes(1)
        );
    }

    [Fact]
    public async Task Session_of_a_node_without_an_agent_is_rejected()
    {
        await using var server = await RunningServer.StartAsync();
        await server.RegisterAsync("external", "web");

        var result = await server.TryAsync(SessionMethods.Apply, BuildSession("external"));

        Assert.Equal("apply failed: Missing check 'serfHealth' registration", result.Error?.Text);
    }

    private static RegisterRequest BuildOldNode(string status) =>
        new()
        {
            ID = "00000000-0000-4000-8000-000000000009",
            Node = "alpha",
            Address = "10.0.0.1",
            Check = new HealthCheck { CheckID = "serfHealth", Status = status },
        };

    private static SessionRequest BuildSession(string node) =>
        new()
        {
            Op = SessionOp.Create,
            Session = new Session { Node = node, NodeChecks = ["serfHealth"] },
        };
}
