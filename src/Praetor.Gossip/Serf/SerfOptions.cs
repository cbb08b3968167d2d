using Praetor.Foundation.Wire;
using Praetor.Gossip.Encryption;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Serf;

/// <summary>The configuration of a member; the defaults are Consul's.</summary>
public sealed record SerfOptions
{
    public required string Name { get; init; }

    /// <summary>The address that the node advertises.</summary>
    public required GossipAddress Address { get; init; }

    /// <summary>At most <see cref="GossipLimits.MetaBytesMax"/> bytes when encoded.</summary>
    public IReadOnlyDictionary<string, string> Tags { get; init; } = WireMap<string>.Empty;

    public SwimProfile Profile { get; init; } = SwimProfile.Lan;

    /// <summary>See <see cref="SwimOptions.PacketOverhead"/>.</summary>
    public int PacketOverhead { get; init; }

    /// <summary>The ring that key queries change; null if the pool is not encrypted.</summary>
    public Keyring? Keyring { get; init; }

    /// <summary>
    /// How long a leave waits at most until its broadcasts were sent. It broadcasts twice, so the limit applies twice.
    /// </summary>
    public TimeSpan BroadcastTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long a leaving member still responds, so that no member suspects it while the broadcasts spread.
    /// </summary>
    public TimeSpan LeavePropagateDelay { get; init; } = TimeSpan.FromSeconds(3);

    public TimeSpan ReapInterval { get; init; } = TimeSpan.FromSeconds(15);

    public TimeSpan ReconnectInterval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>How long members try to reconnect to a failed member before they remove it.</summary>
    public TimeSpan ReconnectTimeout { get; init; } = TimeSpan.FromHours(72);

    /// <summary>The timeout that a failed member has advertised; null for <see cref="ReconnectTimeout"/>.</summary>
    public Func<SerfMember, TimeSpan?>? FindReconnectTimeout { get; init; }

    /// <summary>How long a member that left is remembered.</summary>
    public TimeSpan TombstoneTimeout { get; init; } = TimeSpan.FromHours(24);

    /// <summary>How long an intent is kept for a node that is not known yet.</summary>
    public TimeSpan RecentIntentTimeout { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>
    /// The maximum number of members, including those that failed or left. Further members are not admitted.
    /// </summary>
    public int MembersMax { get; init; } = GossipLimits.PushPullNodesMax;

    /// <summary>
    /// The maximum size of a user event in bytes. It applies to the name plus the payload, and also to the encoded
    /// message.
    /// </summary>
    public int UserEventBytesMax { get; init; } = 512;

    public int QueryBytesMax { get; init; } = 1024;

    public int QueryResponseBytesMax { get; init; } = 1024;

    /// <summary>Whether network coordinates are computed.</summary>
    public bool HasCoordinates { get; init; } = true;

    /// <summary>Whether a member may join; null: all may.</summary>
    public Func<SerfMember, bool>? Admits { get; init; }

    /// <summary>
    /// Returns a member's unique ID, or null if it has none. A member is not admitted if an alive member with another
    /// name has the same ID.
    /// </summary>
    public Func<SerfMember, string?>? FindId { get; init; }

    /// <summary>
    /// Validates the other pool's members during a join. It returns the reason to reject the merge, or null to allow
    /// it. If it is not set, no such check is made.
    /// </summary>
    public Func<IReadOnlyList<SerfMember>, string?>? ValidateMerge { get; init; }
}
