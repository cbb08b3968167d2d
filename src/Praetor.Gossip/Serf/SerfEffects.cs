using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Serf;

/// <summary>What the driver must do after a step. Reused between steps.</summary>
internal sealed class SerfEffects
{
    /// <summary>The effects of memberlist's core.</summary>
    public SwimEffects Swim { get; } = new();

    /// <summary>What happened, in order.</summary>
    public List<SerfEvent> Events { get; } = [];

    /// <summary>What to append to the snapshot.</summary>
    public List<SnapshotLine> Snapshot { get; } = [];

    /// <summary>The number of messages from peers that were rejected as malformed.</summary>
    public int Rejected { get; set; }

    public void Clear()
    {
        Swim.Clear();
        Events.Clear();
        Snapshot.Clear();
        Rejected = 0;
    }
}

/// <summary>Something the application may want to know.</summary>
public abstract record SerfEvent
{
    /// <summary>A member joined, left, failed, was updated or was reaped.</summary>
    public sealed record Member(MemberChange Change, SerfMember Who) : SerfEvent;

    /// <summary>A user event has arrived. Each event is reported once, but may be repeated after a restart.</summary>
    public sealed record User(ulong Time, string Name, byte[]? Payload, bool Coalesces) : SerfEvent;

    /// <summary>
    /// A query has arrived. This node may respond to it once with the ticket, until the query times out.
    /// </summary>
    public sealed record QueryReceived(QueryTicket Ticket, byte[]? Payload) : SerfEvent;

    /// <summary>A member has acknowledged a query of ours.</summary>
    internal sealed record Acknowledged(long Request, string From) : SerfEvent;

    /// <summary>A member has responded to a query that this node sent.</summary>
    internal sealed record ResponseReceived(long Request, string From, byte[]? Payload) : SerfEvent;

    /// <summary>A query of this member has timed out.</summary>
    internal sealed record QueryEnded(long Request) : SerfEvent;

    /// <summary>
    /// A query changed the keyring: write it to disk, and report the result with <see cref="SerfInput.KeysKept"/>. The
    /// core then responds to the query.
    /// </summary>
    public sealed record KeysChanged(QueryTicket Ticket) : SerfEvent;
}

/// <summary>What happened to a member.</summary>
public enum MemberChange
{
    Joined,
    Left,
    Failed,
    Updated,
    Reaped,
}

/// <summary>A query that arrived, and where its response goes.</summary>
public sealed record QueryTicket(ulong Time, uint Id, string Name, GossipAddress ReplyTo, string SourceNode)
{
    public byte RelayFactor { get; init; }

    /// <summary>The deadline for a response, in the core's monotonic time.</summary>
    public TimeSpan EndsAt { get; init; }
}
