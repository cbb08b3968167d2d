using Google.Protobuf;
using Grpc.Core;
using Praetor.Foundation.Limits;
using Praetor.Grpc.Messages;
using Praetor.Grpc.Protos;
using Praetor.Grpc.Serving;
using Praetor.Model.PeerStreams;
using Praetor.Model.Subscriptions;
using Praetor.ServerCalls;

namespace Praetor.Grpc.Calling;

/// <summary>The dialer's side of <c>StreamResources</c>. It owns the channel.</summary>
internal sealed class DialedStream(PeerChannel channel) : IDialedCall
{
    private static readonly MessageParser<ReplicationMessage> Parser =
        ReplicationMessage.Parser.WithDiscardUnknownFields(true);

    // The generated client would keep unknown fields, which take fifty times their length in memory.
    private static readonly Marshaller<ReplicationMessage> Messages = Marshallers.Create(
        static message => message.ToByteArray(),
        static bytes => (ReplicationMessage)GrpcMethods.Decoded(Parser, new(bytes))
    );

    private static readonly Method<ReplicationMessage, ReplicationMessage> StreamResources = new(
        MethodType.DuplexStreaming,
        "hashicorp.consul.internal.peerstream.PeerStreamService",
        nameof(StreamResources),
        Messages,
        Messages
    );

    private static readonly CallStatus Closed = new(CallCode.Unavailable, "the stream is closed");

    private readonly AsyncDuplexStreamingCall<ReplicationMessage, ReplicationMessage> _call =
        channel.Invoker.AsyncDuplexStreamingCall(StreamResources, host: null, default);

    public async ValueTask<PeerMessage> ReadAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (!await _call.ResponseStream.MoveNext(cancellationToken))
            {
                return new PeerStreamEnd(CallStatus.Ok);
            }

            var message = _call.ResponseStream.Current.ToRecord();

            // The library keeps the message until the next one.
            _call.ResponseStream.Current.ClearPayload();
            return message;
        }
        catch (Exception ended) when (ToStatus(ended) is { } status)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return new PeerStreamEnd(status);
        }
    }

    public async ValueTask<CallStatus?> SendAsync(PeerMessage message, CancellationToken cancellationToken)
    {
        try
        {
            if (message.ToMessage() is var encoded && encoded.CalculateSize() > SizeLimits.Peers.MessageBytes)
            {
                return PeerLimits.TooLong;
            }

            await _call.RequestStream.WriteAsync(encoded, cancellationToken);
            return null;
        }
        catch (Exception ended) when (ToStatus(ended) is { } status)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return status.Code == CallCode.Ok ? Closed : status;
        }
    }

    public async ValueTask CompleteAsync()
    {
        try
        {
            await _call.RequestStream.CompleteAsync();
        }
        catch (Exception ended) when (ToStatus(ended) is not null)
        {
            // The call has ended already, which the reader reports.
        }
    }

    public void Dispose()
    {
        _call.Dispose();
        channel.Dispose();
    }

    /// <summary>Converts the exceptions of a closed call to a status. Returns null for any other exception.</summary>
    private static CallStatus? ToStatus(Exception ended) =>
        ended switch
        {
            RpcException failed => GrpcClient.ToStatus(failed),
            InvalidProtocolBufferException or InvalidDataException => new(CallCode.Internal, ended.Message),
            IOException or HttpRequestException or InvalidOperationException or OperationCanceledException => new(
                CallCode.Unavailable,
                ended.Message
            ),
            _ => null,
        };
}
