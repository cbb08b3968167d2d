using Praetor.Demo;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Tests.Demo;

public sealed class ExperimentTests
{
    [Theory]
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

    [Theory]
    [InlineData("payments/break", "2 x 2 x 2 2 2 2 2", 500.0)]
    [InlineData("payments/break", "2 x 2 x 2 2", null)]
    [InlineData("payments/repair", "2 2 1 2 1", 300.0)]
    public void Failover_is_measured_by_the_instance_that_responds(string action, string instances, double? expected)
    {
        var world = new SimWorld(1);
        var experiment = new Experiment(action, world);

        world.Run(
            async () =>
            {
                foreach (var instance in instances.Split(' '))
                {
                    await Task.Delay(TimeSpan.FromMilliseconds(100), world, CancellationToken.None);
                    var status = instance == "x" ? 500 : 200;
                    experiment.Observe(new ShopCall(world.GetUtcNow(), "payments", status, $"payments-{instance}"));
                }
            },
            TimeSpan.FromMinutes(1)
        );

        Assert.Equal(expected, (double?)experiment.ToJson()["milliseconds"]);
    }
}
