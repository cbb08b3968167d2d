using Grpc.Core;
using Praetor.Foundation;
using Praetor.Grpc.Messages;
using Praetor.Grpc.Protos;
using Praetor.Model.Operations;
using Praetor.Model.Peerings;
using Praetor.Model.Rpc;

namespace Praetor.Grpc.Calling;

/// <summary>Makes the gRPC call for a method with <see cref="RpcMethod.IsGrpc"/>.</summary>
/// <param name="channel">To the server.</param>
/// <param name="ended">Cancels the call.</param>
internal sealed class MethodCalls(ChannelBase channel, CancellationToken ended)
{
    private PeeringService.PeeringServiceClient Peerings => new(channel);

    /// <returns>The reply, which has the method's type.</returns>
    /// <exception cref="RpcException">The call failed.</exception>
    public Task<object> CallAsync(RpcMethod method, object? request) =>
        request switch
        {
            RaftPeerRequest it => DoneAsync(
                new OperatorService.OperatorServiceClient(channel).TransferLeaderAsync(
                    new() { Id = it.ID },
                    CreateOptions(it)
                )
            ),
            PeeringTokenRequest it => GenerateTokenAsync(it),
            EstablishPeeringRequest it => DoneAsync(
                Peerings.EstablishAsync(
                    new()
                    {
                        PeerName = it.PeerName,
                        PeeringToken = it.PeeringToken,
                        Meta = { it.Meta.ToPairs() },
                    },
                    CreateOptions(it)
                )
            ),
            PeeringChange it when method == PeeringMethods.Delete => DoneAsync(
                Peerings.PeeringDeleteAsync(new() { Name = it.Peering.Name }, CreateOptions(it))
            ),
            PeeringChange it => DoneAsync(
                Peerings.PeeringWriteAsync(new() { Peering = it.Peering.ToStored() }, CreateOptions(it))
            ),
            PeeringQuery it when method == PeeringMethods.Read => ReadAsync(it),
            PeeringQuery it when method == PeeringMethods.List => ListAsync(it),
            PeeringQuery it => ReadTrustBundleAsync(it),
            TrustBundleQuery it => ListTrustBundlesAsync(it),
            ExchangeSecretCall it => ExchangeSecretAsync(it),
            _ => throw new InvariantException($"{method} has no gRPC call."),
        };

    private Task<object> GenerateTokenAsync(PeeringTokenRequest request) =>
        ReplyAsync(
            Peerings.GenerateTokenAsync(
                new()
                {
                    PeerName = request.PeerName,
                    Meta = { request.Meta.ToPairs() },
                    ServerExternalAddresses = { request.ServerExternalAddresses ?? [] },
                },
                CreateOptions(request)
            ),
            static it => new PeeringTokenReply { PeeringToken = it.PeeringToken }
        );

    private Task<object> ReadAsync(PeeringQuery query) =>
        ReplyAsync(
            Peerings.PeeringReadAsync(new() { Name = query.Name }, CreateOptions(query)),
            static it => new IndexedPeering { Index = it.Peering?.ModifyIndex ?? 0, Peering = it.Peering?.ToRecord() }
        );

    private Task<object> ListAsync(PeeringQuery query) =>
        ReplyAsync(
            Peerings.PeeringListAsync(new(), CreateOptions(query)),
            static it => new IndexedPeerings
            {
                Index = it.Index,
                Peerings = [.. it.Peerings.Select(static peering => peering.ToRecord())],
            }
        );

    private Task<object> ReadTrustBundleAsync(PeeringQuery query) =>
        ReplyAsync(
            Peerings.TrustBundleReadAsync(new() { Name = query.Name }, CreateOptions(query)),
            static it => new IndexedTrustBundle
            {
                Index = it.Index,
                Bundle = it.Bundle is { } bundle ? TrustBundle.From(bundle) : null,
            }
        );

    private Task<object> ListTrustBundlesAsync(TrustBundleQuery query) =>
        ReplyAsync(
            Peerings.TrustBundleListByServiceAsync(
                new() { ServiceName = query.ServiceName, Kind = query.Kind },
                CreateOptions(query)
            ),
            static it => new IndexedTrustBundles
            {
                Index = it.Index,
                Bundles = [.. it.Bundles.Select(TrustBundle.From)],
            }
        );

    private Task<object> ExchangeSecretAsync(ExchangeSecretCall request) =>
        ReplyAsync(
            new PeerStreamService.PeerStreamServiceClient(channel).ExchangeSecretAsync(
                new() { PeerId = request.PeerID, EstablishmentSecret = request.EstablishmentSecret },
                cancellationToken: ended
            ),
            static it => new ExchangedSecret { StreamSecret = it.StreamSecret }
        );

    private CallOptions CreateOptions(IServerRequest request) =>
        new(
            request is QueryOptions query ? QueryHeaders.Build(query) : TokenHeader.Build(request.Token),
            cancellationToken: ended
        );

    /// <summary>Awaits a call whose reply has no information beyond its status.</summary>
    private static Task<object> DoneAsync<T>(AsyncUnaryCall<T> call) => ReplyAsync(call, static _ => new EmptyReply());

    private static async Task<object> ReplyAsync<T>(AsyncUnaryCall<T> call, Func<T, object> convert)
    {
        using (call)
        {
            var reply = convert(await call);
            return reply is QueryMeta meta ? meta.With(await call.ResponseHeadersAsync) : reply;
        }
    }
}
