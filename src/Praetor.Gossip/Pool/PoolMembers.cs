using System.Collections.Immutable;
using Praetor.Gossip.Serf;

namespace Praetor.Gossip.Pool;

/// <summary>
/// The core's members at one moment, in the form for readers. The list is built when it is first read: while a
/// thousand members join one after another, most of the thousand lists are never read.
/// </summary>
internal sealed class PoolMembers(ImmutableSortedDictionary<string, MemberEntry> byName)
{
    private readonly Lazy<ImmutableArray<SerfMember>> _all = new(() =>
        [.. byName.Values.Select(static entry => entry.ToMember())]
    );

    /// <summary>All members, sorted by name. Every call returns the same array.</summary>
    public ImmutableArray<SerfMember> All => _all.Value;

    /// <summary>Whether this object was built from the core's current member collection.</summary>
    public bool Are(ImmutableSortedDictionary<string, MemberEntry> current) => ReferenceEquals(byName, current);

    /// <summary>Returns the member with this name, or null if it is unknown.</summary>
    public SerfMember? Find(string name) => byName.GetValueOrDefault(name)?.ToMember();
}
