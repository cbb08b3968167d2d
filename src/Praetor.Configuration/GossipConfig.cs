using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>The intervals and timeouts of the LAN and WAN pools.</summary>
public sealed record GossipConfig
{
    public static GossipConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>The number of members that receive each round of gossip.</summary>
    public required int LanNodes { get; init; }

    /// <summary>The time between two rounds of gossip in the LAN pool.</summary>
    public required GoDuration LanInterval { get; init; }

    /// <summary>The time between two probes in the LAN pool.</summary>
    public required GoDuration LanProbeInterval { get; init; }

    /// <summary>How long a probe may take.</summary>
    public required GoDuration LanProbeTimeout { get; init; }

    /// <summary>The multiplier for the time that a member stays suspect.</summary>
    public required int LanSuspicionMultiplier { get; init; }

    /// <summary>The multiplier for the number of retransmissions of a message.</summary>
    public required int LanRetransmitMultiplier { get; init; }

    /// <summary>The number of members that receive each round of gossip.</summary>
    public required int WanNodes { get; init; }

    /// <summary>The time between two rounds of gossip in the WAN pool.</summary>
    public required GoDuration WanInterval { get; init; }

    /// <summary>The time between two probes in the WAN pool.</summary>
    public required GoDuration WanProbeInterval { get; init; }

    /// <summary>How long a probe may take.</summary>
    public required GoDuration WanProbeTimeout { get; init; }

    /// <summary>The multiplier for the time that a member stays suspect.</summary>
    public required int WanSuspicionMultiplier { get; init; }

    /// <summary>The multiplier for the number of retransmissions of a message.</summary>
    public required int WanRetransmitMultiplier { get; init; }

    internal static GossipConfig Read(ConfigReader read) =>
        new()
        {
            LanNodes = read.Get(GossipKeys.LanNodes),
            LanInterval = read.Get(GossipKeys.LanInterval),
            LanProbeInterval = read.Get(GossipKeys.LanProbeInterval),
            LanProbeTimeout = read.Get(GossipKeys.LanProbeTimeout),
            LanSuspicionMultiplier = read.Get(GossipKeys.LanSuspicionMultiplier),
            LanRetransmitMultiplier = read.Get(GossipKeys.LanRetransmitMultiplier),
            WanNodes = read.Get(GossipKeys.WanNodes),
            WanInterval = read.Get(GossipKeys.WanInterval),
            WanProbeInterval = read.Get(GossipKeys.WanProbeInterval),
            WanProbeTimeout = read.Get(GossipKeys.WanProbeTimeout),
            WanSuspicionMultiplier = read.Get(GossipKeys.WanSuspicionMultiplier),
            WanRetransmitMultiplier = read.Get(GossipKeys.WanRetransmitMultiplier),
        };
}
