using Google.Protobuf;
using Grpc.Core;
using Praetor.Foundation.Limits;
using Praetor.Grpc.Messages;
using Praetor.Grpc.Protos;
using Praetor.Grpc.Serving;
using Praetor.Model.Peerings;
using Praetor.Model.PeerStreams;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.ServerCalls;

namespace Praetor.Grpc.Services;

/// <summary>
/// The service that a cluster peer's servers call. They authenticate with the peering's secrets in the messages, not
/// with an ACL token.
/// </summary>
internal sealed class PeerStreamService(IServerLink link, IPeerAcceptor acceptor)
    : Protos.PeerStreamService.PeerStreamServiceBase,
        IGrpcService
{
    public void AddTo(GrpcMethods methods)
    {
        methods.Accept(ExchangeSecretRequest.Parser);
        methods.Accept(ReplicationMessage.Parser, SizeLimits.Peers.MessageBytes, opensWithSecret: true);
        Protos.PeerStreamService.BindService(methods, this);
    }

    public override async Task<ExchangeSecretResponse> ExchangeSecret(
        ExchangeSecretRequest request,
        ServerCallContext context
    )
    {
        var call = new ExchangeSecretCall
        {
            PeerID = request.PeerId,
            EstablishmentSecret = request.EstablishmentSecret,
        };
        return (await link.CallAsync(PeeringMethods.ExchangeSecret, call, context.CancellationToken)).TryGet(
            out var reply,
            out var error
        )
            ? new() { StreamSecret = reply.StreamSecret }
            : throw new RpcException(
                error.Kind == RpcErrorKind.PermissionDenied
                    ? new Status(StatusCode.PermissionDenied, error.Text)
                    : PeeringsService.ToStatus(error),
                ErrorTrailer.Create(error)
            );
    }

    public override async Task StreamResources(
        IAsyncStreamReader<ReplicationMessage> requestStream,
        IServerStreamWriter<ReplicationMessage> responseStream,
        ServerCallContext context
    )
    {
        var stream = new AcceptedStream(requestStream, responseStream);
        if (await acceptor.ServeAsync(stream, context.CancellationToken) is { Code: not CallCode.Ok } rejection)
        {
            throw new RpcException(rejection.ToStatus());
        }
    }

    private sealed class AcceptedStream(
        IAsyncStreamReader<ReplicationMessage> incoming,
        IServerStreamWriter<ReplicationMessage> outgoing
    ) : IPeerCall
    {
        private bool _isOpen;

        public async ValueTask<PeerMessage> ReadAsync(CancellationToken cancellationToken)
        {
            try
            {
                if (!await incoming.MoveNext(cancellationToken))
                {
                    return new PeerStreamEnd(CallStatus.Ok);
                }

                // Anyone may send the first message, so a resource in it is not decoded.
                _isOpen |= incoming.Current.Open is not null;
                var message = _isOpen ? incoming.Current.ToRecord() : new UnknownPeerMessage();

                // The library keeps the message until the next one.
                incoming.Current.ClearPayload();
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

                await outgoing.WriteAsync(encoded, cancellationToken);
                return null;
            }
            catch (Exception ended) when (ToStatus(ended) is { } status)
            {
                cancellationToken.ThrowIfCancellationRequested();
                return status;
            }
        }

        /// <summary>
        /// Converts the exceptions of a closed call to a status. Returns null for any other exception.
        /// </summary>
        private static CallStatus? ToStatus(Exception ended) =>
            ended switch
            {
                RpcException failure => failure.Status.ToCallStatus(),
                InvalidProtocolBufferException => CallStatuses.Malformed.ToCallStatus(),
                IOException or InvalidOperationException or OperationCanceledException => new(
                    CallCode.Unavailable,
                    "the connection was closed"
                ),
                _ => null,
            };
    }
}
