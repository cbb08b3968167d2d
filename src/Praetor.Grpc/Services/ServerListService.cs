using Grpc.Core;
using Praetor.Grpc.Protos;
using Praetor.Grpc.Serving;
using Praetor.ServerCalls;

namespace Praetor.Grpc.Services;

/// <summary>Tells a dataplane which servers there are, so that it can move to another.</summary>
internal sealed class ServerListService(IDataplaneCalls calls)
    : ServerDiscoveryService.ServerDiscoveryServiceBase,
        IGrpcService
{
    public void AddTo(GrpcMethods methods)
    {
        methods.Accept(WatchServersRequest.Parser);
        ServerDiscoveryService.BindService(methods, this);
    }

    public override Task WatchServers(
        WatchServersRequest request,
        IServerStreamWriter<WatchServersResponse> responseStream,
        ServerCallContext context
    ) =>
        responseStream.SendEachAsync(
            calls.WatchServersAsync(context.Token(), context.CancellationToken),
            servers => new WatchServersResponse
            {
                Servers = { servers.Select(it => ToServerMessage(it, request.Wan)) },
            },
            context.CancellationToken
        );

    private static Protos.Server ToServerMessage(ReadyServer server, bool isWan) =>
        new()
        {
            Id = server.Id,
            Address = isWan ? server.WanAddress : server.Address,
            Version = server.Version,
        };
}
