using System.Collections.Immutable;
using Praetor.Gossip.Coordinates;
using Praetor.Gossip.Serf;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Pool;

/// <summary>An immutable view of a pool at one moment.</summary>
public sealed record PoolView
{
    private readonly PoolMembers _members;

    internal PoolView(PoolMembers members) => _members = members;

    /// <summary>All members, sorted by name. Members that left or failed are included until they are reaped.</summary>
    public ImmutableArray<SerfMember> Members => _members.All;

    /// <summary>This member's network coordinate; null if coordinates are disabled.</summary>
    public required Coordinate? Place { get; init; }

    /// <summary>The network coordinates that other members sent in their latest acks, by member name.</summary>
    public required ImmutableSortedDictionary<string, Coordinate> Places { get; init; }

    /// <summary>
    /// The names of the members that did not respond to a probe and are not declared failed yet, sorted.
    /// </summary>
    public required IReadOnlyCollection<string> Suspects { get; init; }

    /// <summary>
    /// Whether the pool seems to know this member's name at another address. That address belongs to a second host, or
    /// belonged to this member before a restart.
    /// </summary>
    public required bool IsNameTaken { get; init; }

    /// <summary>
    /// For each living member whose name was claimed by a second address, the last such address. Its agent may have
    /// exited since.
    /// </summary>
    public required ImmutableSortedDictionary<string, GossipAddress> SecondAddresses { get; init; }

    public required PoolNumbers Numbers { get; init; }

    /// <summary>Returns the member with this name, or null if it is unknown.</summary>
    public SerfMember? Find(string name) => _members.Find(name);

    /// <summary>Counts the members that have this status.</summary>
    public int CountMembers(MemberStatus status) => Members.Count(member => member.Status == status);
}

/// <summary>Numbers about a pool, as <c>info</c> shows them.</summary>
public readonly record struct PoolNumbers
{
    /// <summary>Whether messages are encrypted.</summary>
    public bool IsEncrypted { get; init; }

    /// <summary>Lifeguard's health score of this member: 0 is healthy, 7 the worst.</summary>
    public int HealthScore { get; init; }

    public ulong MemberTime { get; init; }

    public ulong EventTime { get; init; }

    public ulong QueryTime { get; init; }

    /// <summary>Join and leave intents that are waiting to be rebroadcast.</summary>
    public int IntentQueue { get; init; }

    /// <summary>Events that are waiting to be rebroadcast.</summary>
    public int EventQueue { get; init; }

    /// <summary>Queries that are waiting to be rebroadcast.</summary>
    public int QueryQueue { get; init; }

    /// <summary>How often this member's coordinate was reset because it had become invalid.</summary>
    public int CoordinateResets { get; init; }
}
