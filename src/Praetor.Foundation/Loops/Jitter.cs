namespace Praetor.Foundation.Loops;

/// <summary>Varies pauses, so that callers which failed together do not try again together. From any thread.</summary>
/// <param name="random">Used by this object alone.</param>
public sealed class Jitter(Random random)
{
    // Guards random.
    private readonly Lock _gate = new();

    /// <summary>The pause, and up to half as much again.</summary>
    public TimeSpan AddTo(TimeSpan pause)
    {
        lock (_gate)
        {
            return pause * (1 + (random.NextDouble() / 2));
        }
    }
}
