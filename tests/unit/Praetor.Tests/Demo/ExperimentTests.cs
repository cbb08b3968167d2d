using Praetor.Demo;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Tests.Demo;

public sealed class ExperimentTests
{
    [Theory]
    [InlineData("payments/break", "payments", 500, 503, 3)]
    [InlineData("payments/repair", "payments", 503, 200, 1)]
    [InlineData("checkout/deny", "checkout", 200, 403, 2)]
    [InlineData("checkout/allow", "checkout", 403, 200, 1)]
    public void Measurement_stops_at_the_first_call_that_shows_the_effect(
        string action,
        string service,
        int before,
        int after,
        long failed
    )
    {
        var world = new SimWorld(1);
        var experiment = new Experiment(action, world);

        world.Run(
            async () =>
            {
                foreach (var status in (int[])[before, after, after])
                {
                    await Task.Delay(TimeSpan.FromMilliseconds(100), world, CancellationToken.None);
                    experiment.Observe(new ShopCall(world.GetUtcNow(), service, status, ""));
                }
            },
            TimeSpan.FromMinutes(1)
        );

        var result = experiment.ToJson();
        Assert.Equal(
            (200, 3, failed),
            ((double?)result["milliseconds"], (long?)result["calls"], (long?)result["failed"])
        );
    }
}
