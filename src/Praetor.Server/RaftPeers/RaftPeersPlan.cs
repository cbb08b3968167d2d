using Praetor.Consensus;
using Praetor.Gossip.Serf;

namespace Praetor.Server.RaftPeers;

/// <summary>A change to one server in the Raft configuration.</summary>
/// <param name="Server">The desired entry, or the current entry for a removal.</param>
/// <param name="IsRemoval">Whether the server is removed.</param>
/// <param name="Reason">The reason for the log message.</param>
internal sealed record RaftPeerChange(RaftServer Server, bool IsRemoval, string Reason);

/// <summary>
/// The changes that make the Raft configuration agree with gossip. Pure. The plan neither removes failed servers nor
/// promotes new ones, because autopilot does that.
/// </summary>
/// <param name="Changes">The changes, to be made one at a time in this order.</param>
/// <param name="Conflicts">
/// Describes conflicting servers, which stay unchanged until an operator resolves the conflict.
/// </param>
internal sealed record RaftPeersPlan(IReadOnlyList<RaftPeerChange> Changes, IReadOnlyList<string> Conflicts)
{
    /// <summary>Compares the Raft configuration with the gossip members.</summary>
    /// <param name="current">The configuration in force.</param>
    /// <param name="members">The servers of the datacenter, from <see cref="GossipServer.From"/>.</param>
    /// <param name="due">The members to compare. The other members are used only to detect conflicts.</param>
    /// <param name="local">This server, the leader, which is never removed.</param>
    public static RaftPeersPlan Compute(
        ServerConfiguration current,
        IReadOnlyList<GossipServer> members,
        IReadOnlyList<GossipServer> due,
        ServerId local
    )
    {
        var alive = members.Where(static it => it.IsAlive).ToList();
        var changes = new List<RaftPeerChange>();
        var conflicts = new List<string>();
        foreach (var member in due.Where(static it => it.IsAlive))
        {
            if (Validate(member, alive, current) is { } conflict)
            {
                conflicts.Add(conflict);
            }
            else
            {
                changes.AddRange(ChangesFor(member, alive, current, local));
            }
        }

        var left =
            from member in due
            where member.Status == MemberStatus.Left && member.Id != local
            // Keep a renamed server, which gossip lists as left under its old name and as alive under its new name.
            where !alive.Exists(it => it.Id == member.Id)
            let server = current.Find(member.Id)
            where server is not null
            select new RaftPeerChange(server, IsRemoval: true, $"{member.Name} left the cluster");
        changes.AddRange(left.DistinctBy(static it => it.Server.Id));
        return new RaftPeersPlan(changes, conflicts);
    }

    private static string? Validate(GossipServer member, List<GossipServer> alive, ServerConfiguration current)
    {
        if (alive.Find(it => it != member && it.Id == member.Id) is { } twin)
        {
            return $"Member '{member}' has conflicting node ID with member '{twin}'";
        }

        if (alive.Find(it => it != member && it.Address == member.Address) is { } neighbour)
        {
            return $"Member '{member}' has conflicting address with member '{neighbour}'";
        }

        return
            member.Server.IsBootstrap
            && current.Find(member.Id) is null
            && alive.Find(it => it != member && it.Server.IsBootstrap) is { } founder
            ? $"Two nodes are in bootstrap mode. Only one node should be in bootstrap mode, not adding Raft peer: "
                + $"'{member}' and '{founder}'"
            : null;
    }

    /// <summary>Returns the changes that one alive server needs in the Raft configuration, if any.</summary>
    private static IEnumerable<RaftPeerChange> ChangesFor(
        GossipServer member,
        List<GossipServer> alive,
        ServerConfiguration current,
        ServerId local
    )
    {
        var known = current.Find(member.Id);
        if (known?.Address == member.Address)
        {
            yield break;
        }

        // A server that has lost its data directory returns with a new ID, so remove the old ID at its address. An
        // alive server that has only moved gets its own change.
        foreach (var old in current.Servers)
        {
            if (
                old.Address == member.Address
                && old.Id != member.Id
                && old.Id != local
                && !alive.Exists(it => it.Id == old.Id)
            )
            {
                yield return new RaftPeerChange(old, IsRemoval: true, $"replaced at its address by {member}");
            }
        }

        yield return known is null
            ? new RaftPeerChange(
                new RaftServer(member.Id, member.Address, Suffrage.NonVoter),
                IsRemoval: false,
                $"{member.Name} joined the cluster"
            )
            : new RaftPeerChange(
                known with
                {
                    Address = member.Address,
                },
                IsRemoval: false,
                $"{member.Name} moved from {known.Address}"
            );
    }
}
