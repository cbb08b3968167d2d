namespace Praetor.Gossip.Serf;

/// <summary>A logical clock (Lamport 1978). Its times order the messages about one member, event or query.</summary>
internal sealed class LamportClock
{
    /// <summary>
    /// No pool reaches this time. A later time is ignored, because it would bring the clock to the end of its range.
    /// </summary>
    private const ulong Latest = ulong.MaxValue / 2;

    /// <summary>Now. The first is 1, so that 0 is before everything.</summary>
    public ulong Time { get; private set; } = 1;

    /// <summary>The time of something that happens here.</summary>
    public ulong Next() => Time++;

    /// <summary>A message with that time arrived: the clock moves past it.</summary>
    public void Witness(ulong time)
    {
        if (time >= Time && time < Latest)
        {
            Time = time + 1;
        }
    }
}
