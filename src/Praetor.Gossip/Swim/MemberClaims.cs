using System.Collections.Immutable;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Swim;

/// <summary>
/// Applies claims about nodes: alive, suspect, dead (SWIM, section 4.2). A claim counts if its incarnation is not older
/// than what is known. Only the node itself increases its incarnation, to refute claims about itself. Every claim that
/// changes something is broadcast.
/// </summary>
internal sealed class MemberClaims(SwimCore core)
{
    private readonly Suspects _suspects = new();
    private uint _incarnation;

    /// <summary>When the next suspicion times out.</summary>
    public TimeSpan NextDeadline => _suspects.NextDeadline;

    /// <summary>The suspicion against a node; null for none.</summary>
    public Suspicion? FindSuspicion(string node) => _suspects.Find(node);

    /// <summary>Adds this node to its own table.</summary>
    public void Begin()
    {
        var options = core.Options;
        var self = new SwimNode(options.Name)
        {
            Address = options.Address.Plain(),
            Meta = options.Meta,
            Versions = options.Versions,
            Incarnation = ++_incarnation,
            State = NodeState.Alive,
            ChangedAt = core.Now,
        };
        core.Table.Insert(self);
        core.Broadcasts.Add(self.Name, SwimMessageCodec.Encode(self.ToAlive()));
        core.Application.Joined(self.ToMember());
    }

    /// <summary>Applies a claim that a node is alive.</summary>
    public void Alive(SwimMessage.Alive claim)
    {
        var isSelf = claim.Node == core.Options.Name;
        if (claim.Node.Length == 0 || (isSelf && core.IsLeaving) || claim.Versions is { IsSane: false })
        {
            return;
        }

        var address = claim.Address.Plain();
        var claimed = ToMember(claim);
        if (!core.Application.Admits(claimed))
        {
            return;
        }

        var node = core.Table.Find(claim.Node);
        var takesOver = false;
        if (node is null)
        {
            node = Introduce(claim.Node, address);
            if (node is null)
            {
                return;
            }
        }
        else if (node.Address != address)
        {
            takesOver = MayTakeOver(node);
            if (!takesOver)
            {
                Contest(node, claimed, claim);
                return;
            }
        }

        if (isSelf)
        {
            CheckOwn(claim);
        }
        else if (claim.Incarnation > node.Incarnation || takesOver)
        {
            Believe(node, claimed, claim);
        }
    }

    /// <summary>
    /// Gives the name of a node to its successor, because nothing accepts a connection at the old address.
    /// </summary>
    public void CompleteMove(string name, GossipAddress old)
    {
        if (core.Table.Find(name) is not { Move: { } claim } node || node.Address != old)
        {
            return;
        }

        // The application sees a failure and then a join, as it does when a dead node's name is reclaimed.
        var dead = node.In(NodeState.Dead, node.Incarnation, core.Now);
        if (!node.IsGone)
        {
            core.Application.Left(dead.ToMember());
        }

        Believe(dead, ToMember(claim), claim);
    }

    /// <summary>Applies a claim that a node is suspect.</summary>
    public void Suspect(SwimMessage.Suspect claim)
    {
        if (core.Table.Find(claim.Node) is not { } node || claim.Incarnation < node.Incarnation)
        {
            return;
        }

        if (_suspects.Find(node.Name) is { } suspicion)
        {
            if (_suspects.Confirm(node.Name, suspicion, claim.From))
            {
                Enqueue(claim.Node, claim);
            }

            return;
        }

        if (node.State != NodeState.Alive)
        {
            return;
        }

        if (core.IsSelf(node))
        {
            Refute(claim.Incarnation, "a suspect message", claim.From);
            return;
        }

        Enqueue(claim.Node, claim);
        core.Table.Replace(node.In(NodeState.Suspect, claim.Incarnation, core.Now));
        var profile = core.Profile;
        var min = SwimFormulas.SuspicionTimeout(profile.SuspicionMultiplier, core.Table.Count, profile.ProbeInterval);
        _suspects.Add(
            node.Name,
            new Suspicion(
                claim.From,
                SwimFormulas.ExpectedConfirmations(profile.SuspicionMultiplier, core.Table.Count),
                min,
                profile.SuspicionMaxTimeoutMultiplier * min,
                core.Now
            )
        );
    }

    /// <summary>Applies a claim that a node is dead. A claim from the node itself means that it has left.</summary>
    public void Dead(SwimMessage.Dead claim)
    {
        if (core.Table.Find(claim.Node) is not { } node || claim.Incarnation < node.Incarnation || node.IsGone)
        {
            return;
        }

        if (core.IsSelf(node) && !core.IsLeaving)
        {
            Refute(claim.Incarnation, "a dead message", claim.From);
            return;
        }

        MarkDead(node, claim);
    }

    /// <summary>Broadcasts that this node leaves. Returns null if there are no other nodes.</summary>
    public Broadcast? BroadcastLeave()
    {
        var self = core.Self;
        var hasOthers = core.Table.HasOthers();
        var broadcast = MarkDead(self, new SwimMessage.Dead(self.Incarnation, self.Name, self.Name));
        return hasOthers ? broadcast : null;
    }

    /// <summary>Changes the meta of this node, and broadcasts it.</summary>
    public void UpdateMeta(byte[]? meta)
    {
        if (core.IsLeaving)
        {
            return;
        }

        var self = core.Self with { Meta = meta, Incarnation = ++_incarnation };
        core.Table.Replace(self);
        Enqueue(self.Name, self.ToAlive());
        core.Application.Updated(self.ToMember());
    }

    /// <summary>The names of the members that are suspected now, sorted.</summary>
    public IReadOnlyCollection<string> SuspectNames => _suspects.Names;

    /// <summary>For each living member whose name was claimed by a second address, the last such address.</summary>
    public ImmutableSortedDictionary<string, GossipAddress> SecondAddresses { get; private set; } =
        ImmutableSortedDictionary.Create<string, GossipAddress>(StringComparer.Ordinal);

    /// <summary>Prevents all suspicions from timing out before the given time.</summary>
    public void HoldSuspicionsUntil(TimeSpan time) => _suspects.HeldUntil = time;

    /// <summary>Marks nodes as dead whose suspicion has timed out.</summary>
    public void Tick()
    {
        while (_suspects.Due(core.Now) is { } name)
        {
            var suspicion = _suspects.Find(name);
            core.Effects.Notices.Add(
                new SwimNotice(SwimNoticeKind.DeclaredDead, name, $"{suspicion?.Confirmations} confirmed")
            );
            if (suspicion is { IsConfirmed: false })
            {
                core.Effects.Measurements.Add(new GossipMeasurement(Measured.UnconfirmedDeath));
            }

            if (core.Table.Find(name) is { } node)
            {
                DeclareDead(node);
            }
        }
    }

    private static SwimMember ToMember(SwimMessage.Alive claim) =>
        new(claim.Node, claim.Address.Plain(), NodeState.Alive)
        {
            Meta = claim.Meta,
            Versions = claim.Versions ?? ProtocolVersions.Bare,
        };

    private SwimNode? Introduce(string name, GossipAddress address)
    {
        if (core.Table.Count >= core.Options.NodesMax)
        {
            core.Effects.Notices.Add(new SwimNotice(SwimNoticeKind.TooManyNodes, name));
            return null;
        }

        // The node starts as dead with incarnation 0, so that its first alive claim needs no special handling.
        var node = new SwimNode(name) { Address = address, ChangedAt = core.Now };
        core.Table.Insert(node);
        return node;
    }

    private bool MayTakeOver(SwimNode node) =>
        node.State == NodeState.Left
        || (
            node.State == NodeState.Dead
            && core.Profile.DeadNodeReclaimTime > TimeSpan.Zero
            && core.Now - node.ChangedAt > core.Profile.DeadNodeReclaimTime
        );

    /// <summary>
    /// A name is claimed for a second address: a move, or a conflict. See "A member at a new address" in
    /// docs/internals/gossip.md.
    /// </summary>
    private void Contest(SwimNode node, SwimMember claimed, SwimMessage.Alive claim)
    {
        var (known, isSelf) = (node.ToMember(), core.IsSelf(node));
        core.IsNameTaken |= isSelf;
        if (core.Application.IsSuccessor(known, of: claimed))
        {
            // The successor's incarnation must be the higher one, or late suspicions of the old address would count
            // against it.
            if (isSelf)
            {
                CheckOwn(claim);
            }
        }
        else if (!isSelf && core.Application.IsSuccessor(claimed, of: known))
        {
            BeginMove(node, claim);
        }
        else
        {
            core.Effects.Notices.Add(
                new SwimNotice(SwimNoticeKind.NameConflict, node.Name, $"{node.Address} and {claimed.Address}")
            );
            if (!node.IsGone)
            {
                SecondAddresses = SecondAddresses.SetItem(node.Name, claimed.Address);
            }
        }
    }

    private void BeginMove(SwimNode node, SwimMessage.Alive claim)
    {
        if (claim.Incarnation <= (node.Move?.Incarnation ?? node.Incarnation))
        {
            return;
        }

        core.Table.Replace(node with { Move = claim });
        if (node.Move is null)
        {
            // Rebroadcast before the check, so that all members check at the same time and not one hop after another.
            Enqueue(node.Name, claim);
            core.CheckMove(node);
        }
    }

    private void CheckOwn(SwimMessage.Alive claim)
    {
        var self = core.Self;
        if (claim.Incarnation < self.Incarnation)
        {
            return;
        }

        // A claim with the same incarnation is usually an echo of this node's own message, but it may predate a
        // restart.
        var isSame =
            claim.Incarnation == self.Incarnation
            && claim.Meta.AsSpan().SequenceEqual(self.Meta)
            && claim.Versions == self.Versions;
        if (!isSame)
        {
            Refute(claim.Incarnation, "an alive message", claim.Node);
        }
    }

    private void Believe(SwimNode node, SwimMember claimed, SwimMessage.Alive claim)
    {
        var wasGone = node.IsGone;
        var isNews = !claim.Meta.AsSpan().SequenceEqual(node.Meta);
        _suspects.Remove(node.Name);
        Enqueue(node.Name, claim);
        var believed = node.In(NodeState.Alive, claim.Incarnation, core.Now) with
        {
            Address = claimed.Address,
            Move = null,
            Meta = claim.Meta,
            Versions = claim.Versions ?? node.Versions,
        };
        core.Table.Replace(believed);
        if (wasGone)
        {
            core.Application.Joined(believed.ToMember());
        }
        else if (isNews)
        {
            core.Application.Updated(believed.ToMember());
        }
    }

    private void DeclareDead(SwimNode node)
    {
        MarkDead(node, new SwimMessage.Dead(node.Incarnation, node.Name, core.Options.Name));
        if (core.Awareness.Score > 0)
        {
            // This node may be the isolated one, and the others would apply its dead message as soon as it returns.
            // A suspect message replaces the dead message in the queue, and leaves the accused node time to refute.
            Enqueue(node.Name, new SwimMessage.Suspect(node.Incarnation, node.Name, core.Options.Name));
        }
    }

    private Broadcast MarkDead(SwimNode node, SwimMessage.Dead claim)
    {
        _suspects.Remove(node.Name);
        SecondAddresses = SecondAddresses.Remove(node.Name);
        var broadcast = Enqueue(node.Name, claim);
        var state = claim.From == claim.Node ? NodeState.Left : NodeState.Dead;
        var dead = node.In(state, claim.Incarnation, core.Now);
        core.Table.Replace(dead);
        core.Application.Left(dead.ToMember());
        return broadcast;
    }

    private void Refute(uint accused, string message, string accuser)
    {
        // An incarnation at the end of its range cannot be exceeded. Only a hostile peer sends one, and it could do
        // worse.
        _incarnation = Math.Max(_incarnation, accused) is var highest and < uint.MaxValue ? highest + 1 : uint.MaxValue;
        var self = core.Self with { Incarnation = _incarnation };
        core.Table.Replace(self);
        core.Awareness.Apply(1);
        // Alive messages and the state in a push/pull do not say who made the claim, and carry this node's own name.
        core.Effects.Notices.Add(new SwimNotice(SwimNoticeKind.Refuted, accuser == self.Name ? "" : accuser, message));
        Enqueue(self.Name, self.ToAlive());
    }

    private Broadcast Enqueue(string node, SwimMessage claim) =>
        core.Broadcasts.Add(node, SwimMessageCodec.Encode(claim));
}
