namespace Praetor.Gossip.Swim;

/// <summary>A measurement that a core adds to its effects, for the metrics.</summary>
/// <param name="What">What was measured.</param>
/// <param name="Value">The measured value, or 1 for a counter.</param>
internal readonly record struct GossipMeasurement(Measured What, double Value = 1);

/// <summary>What the cores measure.</summary>
internal enum Measured
{
    /// <summary>Seconds from a probe's ping until its end.</summary>
    ProbeTime,

    /// <summary>A probe that takes longer than usual, because this member's health score is not 0.</summary>
    SlowProbe,

    /// <summary>A member that was declared dead although fewer others than expected had confirmed it.</summary>
    UnconfirmedDeath,

    /// <summary>A member that came back less than a minute after it had failed.</summary>
    Flap,

    /// <summary>How far a ping has moved this member's network coordinate, in milliseconds.</summary>
    CoordinateMove,

    /// <summary>A ping whose time or coordinate was not valid.</summary>
    RejectedCoordinate,

    /// <summary>A ping with a measured round-trip time of zero.</summary>
    ZeroRoundTrip,
}
