namespace Praetor.Gossip.Swim;

/// <summary>
/// Scales timeouts and counts with the size of the pool, as in the SWIM and Lifeguard papers and in memberlist. Pure.
/// </summary>
internal static class SwimFormulas
{
    /// <summary>
    /// Up to this many nodes, the configured push/pull interval applies. Each doubling of the pool adds one interval.
    /// </summary>
    private const int PushPullScaleFrom = 32;

    /// <summary>How often a broadcast is sent in a pool of that many nodes.</summary>
    public static int RetransmitLimit(int multiplier, int nodes) =>
        multiplier * (int)Math.Ceiling(Math.Log10(nodes + 1));

    /// <summary>The minimum time that a suspected node has to refute the suspicion.</summary>
    public static TimeSpan SuspicionTimeout(int multiplier, int nodes, TimeSpan probeInterval)
    {
        // The scale is truncated to thousandths, as in memberlist.
        var scale = (long)(Math.Max(1, Math.Log10(Math.Max(1, nodes))) * 1000);
        return new TimeSpan(multiplier * scale * probeInterval.Ticks / 1000);
    }

    /// <summary>How many others must confirm a suspicion before it lasts no longer than the minimum.</summary>
    public static int ExpectedConfirmations(int multiplier, int nodes)
    {
        var expected = multiplier - 2;
        return nodes - 2 < expected || expected < 0 ? 0 : expected;
    }

    /// <summary>How long a suspicion lasts in all, after some confirmations.</summary>
    public static TimeSpan SuspicionLength(int confirmed, int expected, TimeSpan min, TimeSpan max)
    {
        if (expected < 1)
        {
            return min;
        }

        var part = Math.Log(confirmed + 1) / Math.Log(expected + 1);
        var seconds = max.TotalSeconds - part * (max.TotalSeconds - min.TotalSeconds);
        var length = TimeSpan.FromMilliseconds(Math.Floor(seconds * 1000));
        return length < min ? min : length;
    }

    /// <summary>The interval between push/pulls in a pool with this many nodes.</summary>
    public static TimeSpan PushPullInterval(TimeSpan interval, int nodes)
    {
        if (nodes <= PushPullScaleFrom)
        {
            return interval;
        }

        return interval * (Math.Ceiling(Math.Log2(nodes) - Math.Log2(PushPullScaleFrom)) + 1);
    }
}
