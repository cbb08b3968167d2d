using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>The intervals and timeouts of one gossip pool.</summary>
public sealed record GossipPoolConfig
{
    /// <summary>The number of members that receive each round of gossip.</summary>
    public required int Nodes { get; init; }

    /// <summary>The time between two rounds of gossip.</summary>
    public required GoDuration Interval { get; init; }

    /// <summary>The time between two probes.</summary>
    public required GoDuration ProbeInterval { get; init; }

    /// <summary>How long a probe may take.</summary>
    public required GoDuration ProbeTimeout { get; init; }

    /// <summary>The multiplier for the time that a member stays suspect.</summary>
    public required int SuspicionMultiplier { get; init; }

    /// <summary>The multiplier for the number of retransmissions of a message.</summary>
    public required int RetransmitMultiplier { get; init; }

    internal static GossipPoolConfig Read(ConfigReader read, GossipStanza keys) =>
        new()
        {
            Nodes = read.Get(keys.Nodes),
            Interval = read.Get(keys.Interval),
            ProbeInterval = read.Get(keys.ProbeInterval),
            ProbeTimeout = read.Get(keys.ProbeTimeout),
            SuspicionMultiplier = read.Get(keys.SuspicionMultiplier),
            RetransmitMultiplier = read.Get(keys.RetransmitMultiplier),
        };
}
