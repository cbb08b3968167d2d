using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>gossip_lan</c> and <c>gossip_wan</c>.</summary>
internal static class GossipKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<int> LanNodes = Keys.Integer(
            "gossip_lan.gossip_nodes",
            3,
            "The number of random members to which the agent sends gossip messages in each gossip_interval."
        )
        .CapsAt(10_000)
        .AtZero("disables the rounds of gossip")
        .HasEffect();

    public static readonly ConfigKey<GoDuration> LanInterval = Keys.Duration(
            "gossip_lan.gossip_interval",
            "200ms",
            "The time between rounds of gossip. A shorter interval spreads changes faster and uses more bandwidth."
        )
        .InDev("100ms")
        .AtZero("disables the rounds of gossip")
        .HasEffect();

    public static readonly ConfigKey<GoDuration> LanProbeInterval = Keys.Duration(
            "gossip_lan.probe_interval",
            "1s",
            "The time between probes of other members. A shorter interval detects failures faster and uses more "
                + "bandwidth."
        )
        .InDev("100ms")
        .AtZero("disables the probes")
        .HasEffect();

    public static readonly ConfigKey<GoDuration> LanProbeTimeout = Keys.Duration(
            "gossip_lan.probe_timeout",
            "500ms",
            "How long the agent waits for a member to acknowledge a direct probe."
        )
        .InDev("100ms")
        .AtZero("means no wait")
        .HasEffect();

    public static readonly ConfigKey<int> LanSuspicionMultiplier = Keys.Integer(
            "gossip_lan.suspicion_mult",
            4,
            "The multiplier for the time that an unresponsive member stays suspect before it is declared failed."
        )
        .InDev(3)
        .StartsAt(0)
        .CapsAt(10_000)
        .HasEffect();

    public static readonly ConfigKey<int> LanRetransmitMultiplier = Keys.Integer(
            "gossip_lan.retransmit_mult",
            4,
            "The multiplier for the number of times that a gossip message is retransmitted."
        )
        .StartsAt(0)
        .CapsAt(10_000)
        .HasEffect();

    public static readonly ConfigKey<int> WanNodes = Keys.Integer(
            "gossip_wan.gossip_nodes",
            3,
            "The number of random members to which the agent sends gossip messages in each gossip_interval."
        )
        .ServerOnly()
        .CapsAt(10_000)
        .AtZero("disables the rounds of gossip")
        .HasEffect();

    public static readonly ConfigKey<GoDuration> WanInterval = Keys.Duration(
            "gossip_wan.gossip_interval",
            "500ms",
            "The time between rounds of gossip. A shorter interval spreads changes faster and uses more bandwidth."
        )
        .InDev("100ms")
        .ServerOnly()
        .AtZero("disables the rounds of gossip")
        .HasEffect();

    public static readonly ConfigKey<GoDuration> WanProbeInterval = Keys.Duration(
            "gossip_wan.probe_interval",
            "5s",
            "The time between probes of other members. A shorter interval detects failures faster and uses more "
                + "bandwidth."
        )
        .InDev("100ms")
        .ServerOnly()
        .AtZero("disables the probes")
        .HasEffect();

    public static readonly ConfigKey<GoDuration> WanProbeTimeout = Keys.Duration(
            "gossip_wan.probe_timeout",
            "3s",
            "How long the agent waits for a member to acknowledge a direct probe."
        )
        .InDev("100ms")
        .ServerOnly()
        .AtZero("means no wait")
        .HasEffect();

    public static readonly ConfigKey<int> WanSuspicionMultiplier = Keys.Integer(
            "gossip_wan.suspicion_mult",
            6,
            "The multiplier for the time that an unresponsive member stays suspect before it is declared failed."
        )
        .InDev(3)
        .ServerOnly()
        .StartsAt(0)
        .CapsAt(10_000)
        .HasEffect();

    public static readonly ConfigKey<int> WanRetransmitMultiplier = Keys.Integer(
            "gossip_wan.retransmit_mult",
            4,
            "The multiplier for the number of times that a gossip message is retransmitted."
        )
        .ServerOnly()
        .StartsAt(0)
        .CapsAt(10_000)
        .HasEffect();

    public static KeyGroup Group => Keys;
}
