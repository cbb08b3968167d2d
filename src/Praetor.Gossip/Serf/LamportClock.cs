namespace Praetor.Gossip.Serf;

/// <summary>A logical clock (Lamport 1978). Its times order the messages about one member, event or query.</summary>
internal sealed class LamportClock
{
    /// <summary>
    /// No pool reaches this time. A later time is ignored, because it would bring the clock to the end of its range.
    /// </summary>
    private const ulong Latest = ulong.MaxValue / 2;

    /// <summary>The current time. It starts at 1, so that 0 precedes every message.</summary>
    public ulong Time { get; private set; } = 1;

    /// <summary>Returns the time for a local event and advances the clock.</summary>
    public ulong Next() => Time++;

    /// <summary>Advances the clock past the time of a received message.</summary>
    public void Witness(ulong time)
    {
        if (time >= Time && time < Latest)
        {
            Time = time + 1;
        }
    }
}
