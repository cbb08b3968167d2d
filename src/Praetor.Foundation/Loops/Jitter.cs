namespace Praetor.Foundation.Loops;

/// <summary>Varies pauses, so that callers which failed together do not try again together. Thread-safe.</summary>
/// <param name="random">Used by this object alone.</param>
public sealed class Jitter(Random random)
{
    // Guards random.
    private readonly Lock _gate = new();

    /// <summary>Lengthens the pause randomly by up to a half.</summary>
    public TimeSpan AddTo(TimeSpan pause) => pause * (1 + (NextShare() / 2));

    /// <summary>Shortens the pause randomly by up to a third.</summary>
    public TimeSpan TakeFrom(TimeSpan pause) => pause * (1 - (NextShare() / 3));

    /// <summary>Returns a random duration between zero and the maximum.</summary>
    public TimeSpan Within(TimeSpan max) => max * NextShare();

    /// <summary>Returns a random number between 0 and 1.</summary>
    public double NextShare()
    {
        lock (_gate)
        {
            return random.NextDouble();
        }
    }
}
