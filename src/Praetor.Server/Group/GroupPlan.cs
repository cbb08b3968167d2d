using Praetor.Consensus;
using Praetor.Gossip.Serf;

namespace Praetor.Server.Group;

/// <summary>A change of one server that the leader makes in the Raft group.</summary>
/// <param name="Server">The server as it is to be; for a removal, as it was.</param>
/// <param name="IsRemoval">Whether the server is removed.</param>
/// <param name="Reason">What the log says.</param>
internal sealed record GroupChange(RaftServer Server, bool IsRemoval, string Reason);

/// <summary>
/// What has to change in the Raft group so that it agrees with gossip. Pure. A server that failed stays:
/// <c>Autopilot</c> decides when it is removed, and when a new server may vote.
/// </summary>
/// <param name="Changes">The changes, to be made one at a time in this order.</param>
/// <param name="Conflicts">
/// Servers that contradict each other, and are left as they are until an operator has changed one.
/// </param>
internal sealed record GroupPlan(IReadOnlyList<GroupChange> Changes, IReadOnlyList<string> Conflicts)
{
    /// <summary>Compares the group with the members of the pool.</summary>
    /// <param name="current">The configuration in force.</param>
    /// <param name="members">The servers of the datacenter, from <see cref="GroupMember.Of"/>.</param>
    /// <param name="due">Those among them that are compared; the others only count as contradictions.</param>
    /// <param name="local">This server, the leader, which is never removed.</param>
    public static GroupPlan Of(
        ServerConfiguration current,
        IReadOnlyList<GroupMember> members,
        IReadOnlyList<GroupMember> due,
        ServerId local
    )
    {
        var alive = members.Where(static it => it.IsAlive).ToList();
        var changes = new List<GroupChange>();
        var conflicts = new List<string>();
        foreach (var member in due.Where(static it => it.IsAlive))
        {
            if (FaultOf(member, alive, current) is { } conflict)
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
            // A server that was renamed has left by its old name and is alive by its new one.
            where !alive.Exists(it => it.Id == member.Id)
            let server = current.Find(member.Id)
            where server is not null
            select new GroupChange(server, IsRemoval: true, $"{member.Name} left the cluster");
        changes.AddRange(left.DistinctBy(static it => it.Server.Id));
        return new GroupPlan(changes, conflicts);
    }

    private static string? FaultOf(GroupMember member, List<GroupMember> alive, ServerConfiguration current)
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

    /// <summary>The changes that make the group agree with one living server; none if it does.</summary>
    private static IEnumerable<GroupChange> ChangesFor(
        GroupMember member,
        List<GroupMember> alive,
        ServerConfiguration current,
        ServerId local
    )
    {
        var known = current.Find(member.Id);
        if (known?.Address == member.Address)
        {
            yield break;
        }

        // A server whose data directory was lost came back with another ID: the server that had its address before no
        // longer exists. A living server that has only moved gets its own change.
        foreach (var old in current.Servers)
        {
            if (
                old.Address == member.Address
                && old.Id != member.Id
                && old.Id != local
                && !alive.Exists(it => it.Id == old.Id)
            )
            {
                yield return new GroupChange(old, IsRemoval: true, $"replaced at its address by {member}");
            }
        }

        yield return known is null
            ? new GroupChange(
                new RaftServer(member.Id, member.Address, Suffrage.NonVoter),
                IsRemoval: false,
                $"{member.Name} joined the cluster"
            )
            : new GroupChange(
                known with
                {
                    Address = member.Address,
                },
                IsRemoval: false,
                $"{member.Name} moved from {known.Address}"
            );
    }
}
