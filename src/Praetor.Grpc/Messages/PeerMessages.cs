using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation;
using Praetor.Grpc.Protos;
using Praetor.Model.PeerStreams;
using Praetor.Model.Subscriptions;
using Payload = Praetor.Grpc.Protos.ReplicationMessage.Types;

namespace Praetor.Grpc.Messages;

/// <summary>Converts the messages of a peering's stream between the model and <c>peerstream.proto</c>.</summary>
internal static class PeerMessages
{
    public static ReplicationMessage ToMessage(this PeerMessage message) =>
        message switch
        {
            PeerOpen open => new()
            {
                Open = new()
                {
                    PeerId = open.PeerId,
                    StreamSecret = open.Secret,
                    Remote = open.Remote,
                },
            },
            PeerRequest request => new() { Request = request.ToPayload() },
            PeerResponse response => new() { Response = response.ToPayload() },
            PeerTerminated => new() { Terminated = new() },
            PeerHeartbeat => new() { Heartbeat = new() },
            _ => throw new InvariantException($"{message.GetType().Name} is never sent."),
        };

    /// <summary>Never throws: a resource that cannot be decoded becomes a <see cref="MalformedResource"/>.</summary>
    public static PeerMessage ToRecord(this ReplicationMessage message) =>
        ReadPayload(message) with
        {
            Length = message.WireLength,
        };

    private static PeerMessage ReadPayload(ReplicationMessage message) =>
        message switch
        {
            { Open: { } open } => new PeerOpen
            {
                PeerId = open.PeerId,
                Secret = open.StreamSecret,
                Remote = open.Remote,
            },
            { Request: { } request } => new PeerRequest(request.ResourceUrl)
            {
                PeerId = request.PeerId,
                Nonce = request.ResponseNonce,
                Error = request.Error is { } error ? new CallStatus((CallCode)error.Code, error.Message) : null,
            },
            { Response: { } response } => new PeerResponse
            {
                Url = response.ResourceUrl,
                Id = response.ResourceId,
                Nonce = response.Nonce,
                Operation = response.Operation,
                Resource = response.Resource is { } any ? PeerResources.Decode(response.ResourceUrl, any) : null,
            },
            { Terminated: not null } => new PeerTerminated(),
            { Heartbeat: not null } => new PeerHeartbeat(),
            _ => new UnknownPeerMessage(),
        };

    private static Payload.Request ToPayload(this PeerRequest request) =>
        new()
        {
            PeerId = request.PeerId,
            ResponseNonce = request.Nonce,
            ResourceUrl = request.Url,
            Error = request.Error is { } error ? new Rejection { Code = (int)error.Code, Message = error.Text } : null,
        };

    private static Payload.Response ToPayload(this PeerResponse response) =>
        new()
        {
            Nonce = response.Nonce,
            ResourceUrl = response.Url,
            ResourceId = response.Id,
            Resource = response.Resource is { } resource
                ? new Any { TypeUrl = response.Url, Value = PeerResources.Encode(resource) }
                : null,
            Operation = response.Operation,
        };
}
