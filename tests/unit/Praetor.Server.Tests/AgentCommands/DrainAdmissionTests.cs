using Praetor.Model.AgentCommands;
using Praetor.Model.Catalog;
using Praetor.Model.Drains;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.AgentCommands;

/// <summary>The test acts as the agent of the leader's own node, which has both instances of a service.</summary>
public sealed class DrainAdmissionTests
{
    private const string Node = "alpha";

    [Fact]
    public async Task Queued_drain_blocks_the_next_one_and_fails_unless_it_reaches_the_catalog()
    {
        var ended = TestContext.Current.CancellationToken;
        await using var server = await RunningServer.StartAsync();
        foreach (var id in new[] { "a", "b" })
        {
            var instance = new NodeService { ID = id, Service = "web" };
            await server.CallAsync(
                CatalogMethods.Register,
                new RegisterRequest
                {
                    Node = Node,
                    SkipNodeUpdate = true,
                    Service = instance,
                }
            );
        }

        var first = server.TryAsync(AgentCommandMethods.Submit, Drain("a"), ended).AsTask();
        AgentCommand? fetched = null;
        while (fetched is null && !first.IsCompleted)
        {
            await Task.Yield();
            fetched = (await server.CallAsync(AgentCommandMethods.Next, new() { Node = Node })).Command;
        }

        Assert.NotNull(fetched);
        Assert.Equal((AgentCommandActions.StartMaintenance, "drain:"), (fetched.Action, fetched.Reason));
        var second = await server.TryAsync(AgentCommandMethods.Submit, Drain("b"), ended);
        Assert.StartsWith(DrainTexts.MustWait, second.Error?.Text, StringComparison.Ordinal);

        await server.CallAsync(AgentCommandMethods.Next, new() { Node = Node, FinishedID = fetched.ID });
        Assert.Contains("has not written it to the catalog", (await first).Error?.Text, StringComparison.Ordinal);
    }

    private static AgentCommandRequest Drain(string id) =>
        new()
        {
            Command = new()
            {
                Action = AgentCommandActions.Drain,
                Node = Node,
                ServiceID = id,
                ServiceName = "web",
                Keep = 1,
            },
        };
}
