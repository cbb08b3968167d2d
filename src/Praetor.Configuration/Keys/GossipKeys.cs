using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>gossip_lan</c> and <c>gossip_wan</c>.</summary>
internal static class GossipKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly GossipStanza Lan = new(Keys, isWan: false);

    public static readonly GossipStanza Wan = new(Keys, isWan: true);

    public static KeyGroup Group => Keys;
}
