using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys of one gossip pool. The WAN pool has slower defaults, and only servers use it.</summary>
internal sealed class GossipStanza
{
    public GossipStanza(KeyGroup keys, bool isWan)
    {
        ConfigKey<T> Key<T>(ConfigKey<T> key) => (isWan ? key.ServerOnly() : key).HasEffect();

        var path = isWan ? "gossip_wan" : "gossip_lan";
        Nodes = Key(
            keys.Integer(
                    $"{path}.gossip_nodes",
                    3,
                    "The number of random members to which the agent sends gossip messages in each gossip_interval."
                )
                .CapsAt(10_000)
                .AtZero("disables the rounds of gossip")
        );
        Interval = Key(
            keys.Duration(
                    $"{path}.gossip_interval",
                    isWan ? "500ms" : "200ms",
                    "The time between rounds of gossip. A shorter interval spreads changes faster and uses more "
                        + "bandwidth."
                )
                .InDev("100ms")
                .AtZero("disables the rounds of gossip")
        );
        ProbeInterval = Key(
            keys.Duration(
                    $"{path}.probe_interval",
                    isWan ? "5s" : "1s",
                    "The time between probes of other members. A shorter interval detects failures faster and uses "
                        + "more bandwidth."
                )
                .InDev("100ms")
                .AtZero("disables the probes")
        );
        ProbeTimeout = Key(
            keys.Duration(
                    $"{path}.probe_timeout",
                    isWan ? "3s" : "500ms",
                    "How long the agent waits for a member to acknowledge a direct probe."
                )
                .InDev("100ms")
                .AtZero("means no wait")
        );
        SuspicionMultiplier = Key(
            keys.Integer(
                    $"{path}.suspicion_mult",
                    isWan ? 6 : 4,
                    "The multiplier for the time that an unresponsive member stays suspect before it is declared "
                        + "failed."
                )
                .InDev(3)
                .StartsAt(0)
                .CapsAt(10_000)
        );
        RetransmitMultiplier = Key(
            keys.Integer(
                    $"{path}.retransmit_mult",
                    4,
                    "The multiplier for the number of times that a gossip message is retransmitted."
                )
                .StartsAt(0)
                .CapsAt(10_000)
        );
    }

    public ConfigKey<int> Nodes { get; }

    public ConfigKey<GoDuration> Interval { get; }

    public ConfigKey<GoDuration> ProbeInterval { get; }

    public ConfigKey<GoDuration> ProbeTimeout { get; }

    public ConfigKey<int> SuspicionMultiplier { get; }

    public ConfigKey<int> RetransmitMultiplier { get; }
}
