using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;

namespace Praetor.Configuration;

/// <summary>The intervals and timeouts of the LAN and WAN pools.</summary>
public sealed record GossipConfig
{
    public static GossipConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>The settings under <c>gossip_lan</c>.</summary>
    public required GossipPoolConfig Lan { get; init; }

    /// <summary>The settings under <c>gossip_wan</c>.</summary>
    public required GossipPoolConfig Wan { get; init; }

    internal static GossipConfig Read(ConfigReader read) =>
        new() { Lan = GossipPoolConfig.Read(read, GossipKeys.Lan), Wan = GossipPoolConfig.Read(read, GossipKeys.Wan) };
}
