namespace Praetor.Foundation.Loops;

/// <summary>Varies pauses, so that callers which failed together do not try again together. From any thread.</summary>
/// <param name="random">Used by this object alone.</param>
public sealed class Jitter(Random random)
{
    // Guards random.
    private readonly Lock _gate = new();

    /// <summary>The pause, and up to half as much again.</summary>
    public TimeSpan AddTo(TimeSpan pause) => pause * (1 + (NextShare() / 2));

    /// <summary>The pause, less up to a third.</summary>
    public TimeSpan TakeFrom(TimeSpan pause) => pause * (1 - (NextShare() / 3));

    /// <summary>Any time between zero and the given one.</summary>
    public TimeSpan Within(TimeSpan max) => max * NextShare();

    /// <summary>Any number from 0 to 1.</summary>
    public double NextShare()
    {
        lock (_gate)
        {
            return random.NextDouble();
        }
    }
}
