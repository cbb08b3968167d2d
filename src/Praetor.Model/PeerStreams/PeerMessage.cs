using Praetor.Model.Protos;
using Praetor.Model.Subscriptions;

namespace Praetor.Model.PeerStreams;

/// <summary>A message of the stream between two peers, in either direction: docs/internals/peering.md.</summary>
public abstract record PeerMessage
{
    /// <summary>The length of a received message on the wire, in bytes.</summary>
    public int Length { get; init; }
}

/// <summary>The dialer's first message.</summary>
public sealed record PeerOpen : PeerMessage
{
    /// <summary>The acceptor's ID of the peering.</summary>
    public required string PeerId { get; init; }

    public required string Secret { get; init; }

    /// <summary>The location of the dialer.</summary>
    public RemoteInfo? Remote { get; init; }
}

/// <summary>
/// The first request for a resource type subscribes to it. Each later request is the ACK of a response or, if it has an
/// error, a NACK.
/// </summary>
/// <param name="Url">The resource type. A valid request has one of <see cref="ResourceUrls"/>.</param>
public sealed record PeerRequest(string Url) : PeerMessage
{
    /// <summary>Only in the dialer's subscriptions.</summary>
    public string PeerId { get; init; } = "";

    /// <summary>The nonce of the response that this request acknowledges.</summary>
    public string Nonce { get; init; } = "";

    public CallStatus? Error { get; init; }
}

/// <summary>A whole resource, which replaces the last one of its type and ID.</summary>
public sealed record PeerResponse : PeerMessage
{
    /// <summary>Creates or replaces the resource; there is no other operation.</summary>
    public const int Upsert = 1;

    public required string Url { get; init; }

    public required string Id { get; init; }

    public string Nonce { get; init; } = "";

    public int Operation { get; init; } = Upsert;

    /// <summary>Null if the message has none, or its type is unknown.</summary>
    public PeerResource? Resource { get; init; }
}

/// <summary>The sender has deleted the peering.</summary>
public sealed record PeerTerminated : PeerMessage;

/// <summary>Says that the sender is alive.</summary>
public sealed record PeerHeartbeat : PeerMessage;

/// <summary>A message of a kind that this version does not know. It is skipped, and never sent.</summary>
public sealed record UnknownPeerMessage : PeerMessage;

/// <summary>Marks the end of a stream for the reader. It is never sent.</summary>
/// <param name="Status">Ok if the other side has closed its direction.</param>
public sealed record PeerStreamEnd(CallStatus Status) : PeerMessage;
