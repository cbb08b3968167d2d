using System.Net;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Serf;

/// <summary>The first byte of everything Serf sends inside memberlist's user messages and push/pulls.</summary>
internal enum SerfKind : byte
{
    Leave = 0,
    Join = 1,
    PushPull = 2,
    UserEvent = 3,
    Query = 4,
    QueryResponse = 5,
    ConflictResponse = 6,
    KeyRequest = 7,
    KeyResponse = 8,
    Relay = 9,
}

/// <summary>A message between Serf's nodes.</summary>
internal abstract record SerfMessage
{
    private SerfMessage() { }

    /// <summary>Leave intent: a node is about to leave, or an operator forces it to.</summary>
    /// <param name="Time">The Lamport time of the intent.</param>
    /// <param name="Node">The name of the member.</param>
    /// <param name="Prune">Whether all members remove it from their lists at once.</param>
    internal sealed record Leave(ulong Time, string Node, bool Prune) : SerfMessage;

    /// <summary>Join intent: a node is a member.</summary>
    internal sealed record Join(ulong Time, string Node) : SerfMessage;

    /// <summary>An event that the application broadcasts to all members.</summary>
    internal sealed record UserEvent(ulong Time, string Name) : SerfMessage
    {
        public byte[]? Payload { get; init; }

        /// <summary>Whether a receiver may keep only the newest event with this name.</summary>
        public bool Coalesces { get; init; }
    }

    /// <summary>A query to all or some members.</summary>
    internal sealed record Query(ulong Time, uint Id, string Name) : SerfMessage
    {
        public GossipAddress ReplyTo { get; init; }

        public string SourceNode { get; init; } = "";

        /// <summary>Encoded filters, all of which must match; see <see cref="QueryFilter"/>.</summary>
        public IReadOnlyList<byte[]>? Filters { get; init; }

        public QueryFlags Flags { get; init; }

        public byte RelayFactor { get; init; }

        /// <summary>How long the query accepts responses, in nanoseconds.</summary>
        public long Timeout { get; init; }

        public byte[]? Payload { get; init; }
    }

    /// <summary>A response to a query, or its acknowledgement.</summary>
    internal sealed record QueryResponse(ulong Time, uint Id, string From) : SerfMessage
    {
        public QueryFlags Flags { get; init; }

        public byte[]? Payload { get; init; }
    }

    /// <summary>
    /// The response to a name conflict query: the member that the responder knows by the disputed name.
    /// </summary>
    internal sealed record ConflictResponse(SerfMember Member) : SerfMessage;

    /// <summary>A key to install, use or remove.</summary>
    internal sealed record KeyRequest(byte[]? Key) : SerfMessage;

    /// <summary>The result of an operation on a key, or the list of keys.</summary>
    internal sealed record KeyResponse(bool IsDone, string Text) : SerfMessage
    {
        /// <summary>The keys of the member's keyring, in base64.</summary>
        public IReadOnlyList<string>? Keys { get; init; }

        public string PrimaryKey { get; init; } = "";
    }

    /// <summary>Asks the receiver to forward a message to another node.</summary>
    /// <param name="Address">The address of the destination.</param>
    /// <param name="Node">The name of the destination.</param>
    /// <param name="Message">An encoded message.</param>
    internal sealed record Relay(GossipAddress Address, string Node, byte[] Message) : SerfMessage;

    /// <summary>Serf's part of a push/pull.</summary>
    internal sealed record PushPull(ulong Time, ulong EventTime, ulong QueryTime) : SerfMessage
    {
        public IReadOnlyDictionary<string, ulong>? StatusTimes { get; init; }

        public IReadOnlyList<string>? LeftMembers { get; init; }

        public IReadOnlyList<EventBucket?>? Events { get; init; }
    }
}

/// <summary>The user events that have the same Lamport time.</summary>
internal sealed record EventBucket(ulong Time, IReadOnlyList<RecentEvent> Events);

/// <summary>An event that has arrived before.</summary>
internal readonly record struct RecentEvent(string Name, byte[]? Payload)
{
    public bool SaysSame(RecentEvent other) => Name == other.Name && Payload.AsSpan().SequenceEqual(other.Payload);
}

/// <summary>Controls whether a query is acknowledged and rebroadcast.</summary>
[Flags]
internal enum QueryFlags : uint
{
    None = 0,

    /// <summary>In a query, requests an ack. In a response, marks the response as an ack.</summary>
    Ack = 1,

    /// <summary>Receivers do not rebroadcast the query.</summary>
    NoBroadcast = 2,
}

/// <summary>The state of a member; the numbers are those on the wire.</summary>
public enum MemberStatus
{
    None = 0,
    Alive = 1,
    Leaving = 2,
    Left = 3,
    Failed = 4,
}

/// <summary>A member of the pool.</summary>
public sealed record SerfMember(string Name, IPAddress Address, ushort Port, MemberStatus Status)
{
    public IReadOnlyDictionary<string, string> Tags { get; init; } = WireMap<string>.Empty;

    public ProtocolVersions Versions { get; init; }
}
