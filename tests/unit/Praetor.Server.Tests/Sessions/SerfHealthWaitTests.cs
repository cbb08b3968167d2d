using Praetor.Model.Catalog;
using Praetor.Model.Sessions;
using Praetor.Server.Tests.Running;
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

    [Fact]
    public async Task Session_of_a_node_without_an_agent_is_rejected()
    {
        await using var server = await RunningServer.StartAsync();
        await server.RegisterAsync("external", "web");

        var result = await server.TryAsync(SessionMethods.Apply, BuildSession("external"));

        Assert.Equal("apply failed: Missing check 'serfHealth' registration", result.Error?.Text);
    }

    private static SessionRequest BuildSession(string node) =>
        new()
        {
            Op = SessionOp.Create,
            Session = new Session { Node = node, NodeChecks = ["serfHealth"] },
        };
}
