namespace Praetor.Gossip.Swim;

/// <summary>
/// Intervals, timeouts and multipliers of a pool, with memberlist's names and defaults. Consul's gossip_lan and
/// gossip_wan set <see cref="GossipNodes"/>, <see cref="GossipInterval"/>, <see cref="ProbeInterval"/>,
/// <see cref="ProbeTimeout"/>, <see cref="SuspicionMultiplier"/> and <see cref="RetransmitMultiplier"/>.
/// </summary>
public sealed record SwimProfile
{
    /// <summary>How long one exchange over a stream may take.</summary>
    public TimeSpan StreamTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How many others are asked to ping a node that did not respond.</summary>
    public int IndirectChecks { get; init; } = 3;

    /// <summary>Scales how often a broadcast is sent; see <see cref="SwimFormulas.RetransmitLimit"/>.</summary>
    public int RetransmitMultiplier { get; init; } = 4;

    /// <summary>
    /// Scales how long a suspected node has to refute; see <see cref="SwimFormulas.SuspicionTimeout"/>.
    /// </summary>
    public int SuspicionMultiplier { get; init; } = 4;

    /// <summary>
    /// The factor by which an unconfirmed suspicion lasts longer than the minimum. 1 gives a fixed timeout.
    /// </summary>
    public int SuspicionMaxTimeoutMultiplier { get; init; } = 6;

    /// <summary>The interval of push/pulls with a random node, in a small pool; zero disables them.</summary>
    public TimeSpan PushPullInterval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The interval between probes. Each probe checks one node.</summary>
    public TimeSpan ProbeInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>How long to wait for the ack of a direct ping before probing indirectly.</summary>
    public TimeSpan ProbeTimeout { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>How many times slower a node probes at most when its health score is high. 1 disables that.</summary>
    public int AwarenessMaxMultiplier { get; init; } = 8;

    /// <summary>How often broadcasts are sent.</summary>
    public TimeSpan GossipInterval { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>How many random nodes receive broadcasts in each gossip interval.</summary>
    public int GossipNodes { get; init; } = 3;

    /// <summary>How long dead nodes still get gossip, so that they can refute claims about themselves.</summary>
    public TimeSpan GossipToTheDeadTime { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long a node must be dead before a node at another address may reclaim its name. Zero means never.
    /// </summary>
    public TimeSpan DeadNodeReclaimTime { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The maximum size of a packet before compression, in bytes.</summary>
    public int PacketBytesMax { get; init; } = 1400;

    /// <summary>Whether a node that did not respond to a packet is tried over a stream as well.</summary>
    public bool UsesStreamPings { get; init; } = true;

    /// <summary>The times that Consul uses within a datacenter.</summary>
    public static SwimProfile Lan { get; } = new();

    /// <summary>The times that Consul uses between datacenters.</summary>
    public static SwimProfile Wan { get; } =
        new()
        {
            StreamTimeout = TimeSpan.FromSeconds(30),
            SuspicionMultiplier = 6,
            PushPullInterval = TimeSpan.FromSeconds(60),
            ProbeInterval = TimeSpan.FromSeconds(5),
            ProbeTimeout = TimeSpan.FromSeconds(3),
            GossipInterval = TimeSpan.FromMilliseconds(500),
            GossipToTheDeadTime = TimeSpan.FromSeconds(60),
        };

    /// <summary>Shorter times for nodes that run on one host.</summary>
    public static SwimProfile Local { get; } =
        new()
        {
            StreamTimeout = TimeSpan.FromSeconds(1),
            IndirectChecks = 1,
            RetransmitMultiplier = 2,
            SuspicionMultiplier = 3,
            PushPullInterval = TimeSpan.FromSeconds(15),
            ProbeTimeout = TimeSpan.FromMilliseconds(200),
            GossipInterval = TimeSpan.FromMilliseconds(100),
            GossipToTheDeadTime = TimeSpan.FromSeconds(15),
        };

    /// <summary>The same profile without Lifeguard: a fixed suspicion timeout and no health score.</summary>
    public SwimProfile WithoutLifeguard() =>
        this with
        {
            SuspicionMaxTimeoutMultiplier = 1,
            AwarenessMaxMultiplier = 1,
        };
}
