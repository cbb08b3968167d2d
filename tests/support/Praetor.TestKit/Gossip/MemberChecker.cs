using Praetor.Gossip.Serf;
using Praetor.Gossip.Swim;
using Praetor.TestKit.Consensus;

namespace Praetor.TestKit.Gossip;

/// <summary>
/// What holds always in a <see cref="MemberScenario"/>: 1. a member accuses no other at the end of a long stall, before
/// it has read its packets;
/// 2. no founder reports a steady member as failed or left, or admits a copy of it; 3. the founder that such a copy
///    joins reports the conflict.
/// </summary>
/// <remarks>
/// Founders are the members that have not restarted. A steady member is a founder without faults, in a network without
/// faults. It stops being steady when a host that started later admits its copy first: messages carry only names, so
/// that host's claims are about both.
/// </remarks>
internal sealed class MemberChecker(GossipNetwork network)
{
    public const string IdTag = "id";

    /// <summary>A timer that is later than this was held by a stall beyond doubt.</summary>
    private static readonly TimeSpan Overdue = TimeSpan.FromSeconds(1);

    private readonly List<GossipMember> _founders = [];
    private readonly List<GossipMember> _steady = [];
    private readonly List<(GossipMember Copy, GossipMember Original, GossipMember Through)> _copies = [];

    public static string GetId(GossipMember member) => member.Core.Options.Tags[IdTag];

    /// <summary>
    /// Says which member does not have another as alive at its address, or has an unknown member as alive; null if all
    /// agree.
    /// </summary>
    public static string? Disagreement(List<GossipMember> members)
    {
        foreach (var member in members)
        {
            if (members.Find(other => !Holds(member, other)) is { } other)
            {
                var entry = member.Core.Members.Find(other.Name);
                return $"{member.Name} has {other.Name} as {entry?.Status} at {entry?.Address}";
            }

            if (member.Core.Members.CountByStatus(MemberStatus.Alive) > members.Count)
            {
                return $"{member.Name} has a copy as alive";
            }
        }

        return null;
    }

    /// <summary>The pool has formed, and the faults begin.</summary>
    public void Begin(List<GossipMember> founders, List<GossipMember> steady)
    {
        _founders.AddRange(founders);
        _steady.AddRange(steady);
    }

    /// <summary>A copy has begun to join.</summary>
    public void WatchCopy(GossipMember copy, GossipMember original, GossipMember through)
    {
        _copies.Add((copy, original, through));

        // Seed 1595: a second copy with the original's ID rejects the original, so it cannot tell this copy that the
        // name is taken.
        if (copy.Name == original.Name && through.Name != original.Name && GetId(through) == GetId(original))
        {
            _steady.Remove(original);
        }
    }

    /// <summary>A member is about to stall.</summary>
    public void WatchStall(GossipMember member, TimeSpan time)
    {
        // The next deadline of the prober is at most one probe away, whose length depends on the health score.
        var (before, end) = (member.Notices.Count, network.Now + time);
        var probeMax = member.Core.Swim.Awareness.Scale(member.Core.Options.Profile.ProbeInterval);
        if (time > probeMax + Overdue)
        {
            network.At(end + TimeSpan.FromTicks(1), () => CheckAccusations(member, before));
        }
    }

    /// <exception cref="SafetyException">A property is broken.</exception>
    public void Check()
    {
        foreach (var (copy, original, through) in _copies.Where(it => _steady.Contains(it.Original)))
        {
            var admitting = network.Members.FindAll(it => it != copy && Admitted(it, copy));
            if (admitting.Exists(it => !_founders.Contains(it)))
            {
                _steady.Remove(original);
            }
            else if (admitting is [var founder, ..])
            {
                throw new SafetyException($"{founder.Name} has admitted {copy.Address}, a copy of {original.Name}");
            }
            else if (_founders.Contains(through) && copy.Joins is [{ Error: null }, ..] && !HasReported(through, copy))
            {
                throw new SafetyException($"{through.Name} has not reported {copy.Address}, a copy of {original.Name}");
            }
        }

        _founders.ForEach(CheckEvents);
    }

    private static bool Holds(GossipMember member, GossipMember other) =>
        member.Core.Members.Find(other.Name) is { Status: MemberStatus.Alive } entry && entry.Address == other.Address;

    private static bool Admitted(GossipMember member, GossipMember copy) =>
        member.Core.Members.Find(copy.Name)?.Address == copy.Address;

    private static bool HasReported(GossipMember member, GossipMember copy) =>
        member.Notices.Exists(it =>
            it.Kind is SwimNoticeKind.NameConflict or SwimNoticeKind.IdConflict && it.Node == copy.Name
        );

    private static void CheckAccusations(GossipMember member, int noticesBefore)
    {
        var notices = member.Notices.Skip(noticesBefore);
        if (
            notices.FirstOrDefault(static it => it.Kind is SwimNoticeKind.Suspected or SwimNoticeKind.DeclaredDead) is
            { } notice
        )
        {
            throw new SafetyException($"{member.Name} counts its own stall against {notice.Node}: {notice.Kind}");
        }
    }

    private void CheckEvents(GossipMember founder)
    {
        foreach (var (change, who) in founder.Events.OfType<SerfEvent.Member>())
        {
            if (change is MemberChange.Failed or MemberChange.Left && _steady.Exists(it => it.Name == who.Name))
            {
                throw new SafetyException($"{founder.Name} reports {who.Name}, which had no fault, as {change}");
            }
        }

        founder.Events.Clear();
    }
}
