using Praetor.Configuration;
using Praetor.Foundation.Text;
using Praetor.Gossip.Encryption;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;

namespace Praetor.Agent.Membership;

/// <summary>Makes the settings of the two gossip pools from the agent's configuration.</summary>
internal static class PoolSettings
{
    /// <summary>How long failed members are remembered by default: Serf's 72 hours.</summary>
    private static readonly TimeSpan ReconnectDefault = TimeSpan.FromHours(72);

    public static PoolOptions Lan(AgentConfig config, string nodeId, Keyring? keys)
    {
        var admission = new LanAdmission(config.Node.Datacenter, config.Node.Name, nodeId);
        return new PoolOptions
        {
            Pool = "lan",
            Member = new SerfOptions
            {
                Name = config.Node.Name,
                Address = new GossipAddress(config.Addresses.Advertise, (ushort)config.Ports.SerfLan),
                Tags = MemberTags.InDatacenter(config, nodeId),
                Profile = Configure(SwimProfile.Lan, config.Gossip.Lan),
                ReconnectTimeout = OrDefault(config.Join.ReconnectTimeout),
                FindReconnectTimeout = ReadReconnectTimeout,
                // Client agents compute their own coordinates from those of the servers.
                HasCoordinates = config.Node.Server || !config.Node.DisableCoordinates,
                Admits = admission.Admits,
                FindId = LanAdmission.FindNodeId,
                ValidateMerge = admission.Validate,
            },
            Layers = Layers(config, keys),
            SnapshotPath = config.DevMode ? null : "serf/local.snapshot",
            RejoinsAfterLeave = config.Join.RejoinAfterLeave,
            AllowedNetworks = config.Addresses.SerfLanAllowed,
            DefaultPort = config.Ports.SerfLan,
        };
    }

    public static PoolOptions Wan(AgentConfig config, string nodeId, Keyring? keys)
    {
        return new PoolOptions
        {
            Pool = "wan",
            Member = new SerfOptions
            {
                Name = $"{config.Node.Name}.{config.Node.Datacenter}",
                Address = new GossipAddress(config.Addresses.AdvertiseWan, (ushort)config.Ports.SerfWan),
                Tags = MemberTags.BetweenDatacenters(config, nodeId),
                Profile = Configure(SwimProfile.Wan, config.Gossip.Wan),
                ReconnectTimeout = OrDefault(config.Join.ReconnectTimeoutWan),
                Admits = WanAdmission.Admits,
                ValidateMerge = WanAdmission.Validate,
            },
            Layers = Layers(config, keys),
            SnapshotPath = config.DevMode ? null : "serf/remote.snapshot",
            RejoinsAfterLeave = config.Join.RejoinAfterLeave,
            AllowedNetworks = config.Addresses.SerfWanAllowed,
            DefaultPort = config.Ports.SerfWan,
        };
    }

    private static SwimProfile Configure(SwimProfile profile, GossipPoolConfig gossip) =>
        profile with
        {
            GossipNodes = gossip.Nodes,
            GossipInterval = gossip.Interval.ToTimeSpan(),
            ProbeInterval = gossip.ProbeInterval.ToTimeSpan(),
            ProbeTimeout = gossip.ProbeTimeout.ToTimeSpan(),
            SuspicionMultiplier = gossip.SuspicionMultiplier,
            RetransmitMultiplier = gossip.RetransmitMultiplier,
        };

    private static LayerOptions Layers(AgentConfig config, Keyring? keys) =>
        new()
        {
            Keyring = keys,
            VerifiesIncoming = config.Encryption.VerifyIncoming,
            VerifiesOutgoing = config.Encryption.VerifyOutgoing,
        };

    private static TimeSpan OrDefault(GoDuration configured) =>
        configured.Nanoseconds > 0 ? configured.ToTimeSpan() : ReconnectDefault;

    /// <summary>
    /// Members may advertise how long they are remembered after a failure (<c>advertise_reconnect_timeout</c>).
    /// </summary>
    private static TimeSpan? ReadReconnectTimeout(SerfMember member) =>
        member.Tags.TryGetValue("rc_tm", out var text)
        && GoDuration.TryParse(text, out var timeout, out _)
        && timeout.Nanoseconds > 0
            ? timeout.ToTimeSpan()
            : null;
}
