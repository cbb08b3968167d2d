using Praetor.TestKit.Simulation;

namespace Praetor.Server.Tests.Running;

/// <summary>Runs each continuation after 1 to 10,000 µs, as a busy host does. Most delays are short.</summary>
internal sealed class RandomDelays(SimWorld world) : SynchronizationContext
{
    public override void Post(SendOrPostCallback d, object? state) =>
        world.CreateTimer(
            _ =>
            {
                SetSynchronizationContext(this);
                d(state);
            },
            state: null,
            TimeSpan.FromMicroseconds(Math.Pow(10, 4 * world.Random.NextDouble())),
            Timeout.InfiniteTimeSpan
        );
}
