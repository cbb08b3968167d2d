using Praetor.Agent.AntiEntropy;
using Praetor.Agent.Local;
using Xunit;

namespace Praetor.Agent.Tests.AntiEntropy;

public sealed class RemovalTokenTests
{
    /// <summary>
    /// Bug: a token for one service had the agent remove another one, whose ID the catalog takes for the same.
    /// </summary>
    [Theory]
    [InlineData("other", "client", "client", "agent")]
    [InlineData("other", "", "agent", "agent")]
    [InlineData("\u212aafka", "client", "client", "client")]
    [InlineData("KAFKA", "", "default", "default")]
    public void Agent_token_does_not_deregister_an_ID_that_a_live_service_also_uses(
        string id,
        string token,
        string first,
        string second
    )
    {
        var view = new LocalState()
            .View.With(new ServiceEntry { Service = AntiEntropySimulation.Service("kafka") })
            .With(new ServiceEntry { Service = AntiEntropySimulation.Service(id), Token = token })
            .WithoutService(id);
        var tokens = new SyncTokens("default", "agent", "") { AreEnforced = true };

        var step = SyncPlan.PlanStep(PendingSync.ForService(id), view, AntiEntropySimulation.LocalNode, tokens);

        var removal = Assert.IsType<SyncStep.RemoveService>(step);
        Assert.Equal((first, second), (removal.Request.Token, removal.FallbackToken));
    }
}
