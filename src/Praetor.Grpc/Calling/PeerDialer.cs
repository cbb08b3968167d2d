using Grpc.Core;
using Praetor.Model.Subscriptions;
using Praetor.ServerCalls;

namespace Praetor.Grpc.Calling;

/// <summary>Calls the servers of peers over gRPC.</summary>
/// <param name="time">For the timeout of a connection attempt.</param>
public sealed class PeerDialer(TimeProvider time) : IPeerDialer
{
    public async ValueTask<(string? Secret, CallStatus Status)> ExchangeSecretAsync(
        PeerTarget target,
        string peerId,
        string establishmentSecret,
        CancellationToken cancellationToken
    )
    {
        using var channel = new PeerChannel(target, time);
        using var call = channel.Client.ExchangeSecretAsync(
            new() { PeerId = peerId, EstablishmentSecret = establishmentSecret },
            cancellationToken: cancellationToken
        );
        try
        {
            return ((await call).StreamSecret, CallStatus.Ok);
        }
        catch (RpcException failed)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return (null, GrpcClient.ToStatus(failed));
        }
    }

    public IDialedCall Open(PeerTarget target) => new DialedStream(new PeerChannel(target, time));
}
