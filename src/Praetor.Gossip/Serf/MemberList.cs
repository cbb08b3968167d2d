using System.Collections.Immutable;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Serf;

/// <summary>
/// The members and their states. memberlist detects which nodes are alive; intents, ordered by a Lamport clock, show
/// whether the others left or failed.
/// </summary>
internal sealed class MemberList(SerfCore core)
{
    /// <summary>The maximum number of intents kept for unknown nodes. Further intents are dropped.</summary>
    private const int IntentsMax = 4096;

    /// <summary>As in Serf, a failed member that rejoins within this time counts as a flap.</summary>
    private static readonly TimeSpan FlapMax = TimeSpan.FromMinutes(1);

    /// <summary>Several times what a <see cref="Departure"/> takes at most.</summary>
    private static readonly TimeSpan LeavingMax = TimeSpan.FromSeconds(30);

    private readonly Dictionary<string, Intent> _intents = new(StringComparer.Ordinal);

    // The name of the member that last joined with each ID; see SerfOptions.FindId.
    private readonly Dictionary<string, string> _namesById = new(StringComparer.Ordinal);

    /// <summary>The members by name. The collection is immutable: any thread may read it.</summary>
    public ImmutableSortedDictionary<string, MemberEntry> ByName { get; private set; } =
        ImmutableSortedDictionary.Create<string, MemberEntry>(StringComparer.Ordinal);

    /// <summary>The members, in the order of their names.</summary>
    public IEnumerable<MemberEntry> All => ByName.Values;

    public int Count => ByName.Count;

    public MemberEntry? Find(string name) => ByName.GetValueOrDefault(name);

    /// <summary>Returns the alive member with this ID, or null if there is none.</summary>
    public MemberEntry? AliveWith(string id) =>
        _namesById.TryGetValue(id, out var name) && Find(name) is { Status: MemberStatus.Alive } entry ? entry : null;

    public int CountByStatus(MemberStatus status) => All.Count(entry => entry.Status == status);

    /// <summary>Takes over the members of another list, in place of its own.</summary>
    public void CopyFrom(MemberList other) => ByName = other.ByName;

    /// <summary>memberlist reports that a node is alive.</summary>
    public void Joined(SwimMember node)
    {
        var known = Find(node.Name);
        // A member that was to be removed is alive again.
        var entry = (known ?? new MemberEntry(node.Name)) with
        {
            Status = MemberStatus.Alive,
            IsPruned = false,
        };
        if (known is null && _intents.Remove(node.Name, out var intent))
        {
            entry = entry with
            {
                StatusTime = intent.Time,
                GoneAt = core.Now,
                Status = intent.IsLeave ? MemberStatus.Leaving : MemberStatus.Alive,
            };
        }

        if (known is { Status: MemberStatus.Failed, GoneAt: var goneAt } && core.Now - goneAt < FlapMax)
        {
            core.Effects.Swim.Measurements.Add(new GossipMeasurement(Measured.Flap));
        }

        core.Report(MemberChange.Joined, KeepAs(entry, node));
    }

    /// <summary>memberlist reports that a node is dead or has left.</summary>
    public void Gone(SwimMember node)
    {
        if (Find(node.Name) is not { } entry)
        {
            return;
        }

        switch (entry.Status)
        {
            case MemberStatus.Leaving:
                entry = Keep(entry with { Status = MemberStatus.Left, GoneAt = core.Now });
                core.Report(MemberChange.Left, entry);
                break;
            case MemberStatus.Alive:
                entry = Keep(entry with { Status = MemberStatus.Failed, GoneAt = core.Now });
                core.Report(MemberChange.Failed, entry);
                break;
        }

        if (entry.IsPruned)
        {
            Erase(entry);
        }
    }

    /// <summary>A member has changed its tags or address.</summary>
    public void Updated(SwimMember node)
    {
        if (Find(node.Name) is { } entry)
        {
            core.Report(MemberChange.Updated, KeepAs(entry, node));
        }
    }

    /// <summary>Applies a leave intent. Returns whether it is new, and must be rebroadcast.</summary>
    public bool Intend(SerfMessage.Leave leave)
    {
        core.Clock.Witness(leave.Time);
        if (Find(leave.Node) is not { } entry)
        {
            return Remember(leave.Node, new Intent(leave.Time, IsLeave: true, core.Now));
        }

        // Each push/pull raises the time of a member that has left, so a new request to prune it can have an earlier
        // time.
        if (leave.Time <= entry.StatusTime && !(leave.Prune && entry.Status == MemberStatus.Left))
        {
            return false;
        }

        if (leave.Node == core.Options.Name && !core.IsLeaving)
        {
            // The intent predates a restart or comes from a force-leave. This member is alive, so it refutes the
            // intent.
            core.BroadcastJoin(core.Clock.Time);
            return false;
        }

        var hadFailed = entry.Status == MemberStatus.Failed;
        var status = entry.Status switch
        {
            MemberStatus.Alive => MemberStatus.Leaving,
            MemberStatus.Failed => MemberStatus.Left,
            var same => same,
        };
        var goneAt = entry.Status == MemberStatus.Alive ? core.Now : entry.GoneAt;
        entry = Keep(entry with { StatusTime = leave.Time, Status = status, GoneAt = goneAt });
        if (hadFailed)
        {
            core.Report(MemberChange.Left, entry);
        }

        if (leave.Prune)
        {
            Prune(entry);
        }

        return true;
    }

    /// <summary>Applies a join intent. Returns whether it is new, and must be rebroadcast.</summary>
    public bool Intend(SerfMessage.Join join)
    {
        core.Clock.Witness(join.Time);
        if (Find(join.Node) is not { } entry)
        {
            return Remember(join.Node, new Intent(join.Time, IsLeave: false, core.Now));
        }

        if (join.Time <= entry.StatusTime)
        {
            return false;
        }

        var status = entry.Status == MemberStatus.Leaving ? MemberStatus.Alive : entry.Status;
        Keep(entry with { StatusTime = join.Time, Status = status, IsPruned = false });
        return true;
    }

    /// <summary>
    /// Removes members that left or failed long ago, and old intents. Members that have not left after all are alive
    /// again.
    /// </summary>
    public void Reap()
    {
        foreach (var entry in All)
        {
            var gone = core.Now - entry.GoneAt;
            var timeout = entry.Status switch
            {
                MemberStatus.Failed => core.Options.FindReconnectTimeout?.Invoke(entry.ToMember())
                    ?? core.Options.ReconnectTimeout,
                MemberStatus.Left => core.Options.TombstoneTimeout,
                _ => TimeSpan.MaxValue,
            };
            if (gone > timeout)
            {
                Erase(entry);
            }
            else if (entry.Status == MemberStatus.Leaving && gone > LeavingMax && Responds(entry))
            {
                // The member did not send the leave intent. It was forced to leave during a partition, and its
                // refutation was lost or had the same Lamport time.
                Keep(entry with { Status = MemberStatus.Alive, IsPruned = false });
            }
        }

        foreach (var (name, intent) in _intents.ToArray())
        {
            if (core.Now - intent.ReceivedAt > core.Options.RecentIntentTimeout)
            {
                _intents.Remove(name);
            }
        }
    }

    private bool Responds(MemberEntry entry) =>
        entry.Name != core.Options.Name && core.Swim.Table.Find(entry.Name)?.State == NodeState.Alive;

    private bool Remember(string node, Intent intent)
    {
        if (_intents.TryGetValue(node, out var known) ? intent.Time <= known.Time : _intents.Count >= IntentsMax)
        {
            return false;
        }

        _intents[node] = intent;
        return true;
    }

    private void Prune(MemberEntry entry)
    {
        if (entry.Status == MemberStatus.Leaving)
        {
            // The member is still alive. It is removed when memberlist reports that it is gone.
            Keep(entry with { IsPruned = true });
        }
        else if (entry.Status is MemberStatus.Left or MemberStatus.Failed)
        {
            Erase(entry);
        }
    }

    private void Erase(MemberEntry entry)
    {
        // A member does not remove itself, whatever intents it receives.
        if (entry.Name == core.Options.Name)
        {
            return;
        }

        ByName = ByName.Remove(entry.Name);
        ForgetId(entry);
        core.Forget(entry.Name);
        core.Report(MemberChange.Reaped, entry);
    }

    /// <summary>Keeps a member with the address and tags that memberlist reports.</summary>
    private MemberEntry KeepAs(MemberEntry entry, SwimMember node)
    {
        if (Find(entry.Name) is { } known)
        {
            ForgetId(known);
        }

        entry = entry.WithSwimState(node);
        if (core.Options.FindId?.Invoke(entry.ToMember()) is { } id)
        {
            _namesById[id] = entry.Name;
        }

        return Keep(entry);
    }

    private void ForgetId(MemberEntry entry)
    {
        if (core.Options.FindId?.Invoke(entry.ToMember()) is { } id && _namesById.GetValueOrDefault(id) == entry.Name)
        {
            _namesById.Remove(id);
        }
    }

    private MemberEntry Keep(MemberEntry entry)
    {
        ByName = ByName.SetItem(entry.Name, entry);
        return entry;
    }

    private readonly record struct Intent(ulong Time, bool IsLeave, TimeSpan ReceivedAt);
}

/// <summary>The core's immutable record of a member. A change replaces the record.</summary>
internal sealed record MemberEntry(string Name)
{
    public GossipAddress Address { get; init; }

    public IReadOnlyDictionary<string, string> Tags { get; init; } = WireMap<string>.Empty;

    public ProtocolVersions Versions { get; init; }

    public MemberStatus Status { get; init; }

    /// <summary>The Lamport time of the last join or leave intent that was applied.</summary>
    public ulong StatusTime { get; init; }

    /// <summary>When the member began to leave, left or failed.</summary>
    public TimeSpan GoneAt { get; init; }

    /// <summary>Whether it is to be removed from the list when it has left.</summary>
    public bool IsPruned { get; init; }

    /// <summary>The same member with the address, tags and versions that memberlist reports.</summary>
    public MemberEntry WithSwimState(SwimMember node) =>
        this with
        {
            Address = node.Address,
            Versions = node.Versions,
            Tags = TagsCodec.Decode(node.Meta),
        };

    public SerfMember ToMember() =>
        new(Name, Address.Address, Address.Port, Status) { Tags = Tags, Versions = Versions };
}
