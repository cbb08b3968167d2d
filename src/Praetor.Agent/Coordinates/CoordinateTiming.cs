namespace Praetor.Agent.Coordinates;

/// <summary>
/// Scales the interval of coordinate updates with the cluster size, to bound the servers' load. Pure.
/// </summary>
internal static class CoordinateTiming
{
    /// <summary>Returns a random delay of one to two intervals.</summary>
    /// <param name="members">How many agents share the rate.</param>
    /// <param name="perSecond">The updates per second of all agents together. Zero or less means no limit.</param>
    /// <param name="random">Spreads the agents that started together.</param>
    public static TimeSpan Next(int members, double perSecond, TimeSpan intervalMin, Random random)
    {
        var shared = perSecond > 0 ? TimeSpan.FromSeconds(members / perSecond) : TimeSpan.Zero;
        var interval = shared > intervalMin ? shared : intervalMin;
        return interval + interval * random.NextDouble();
    }
}
