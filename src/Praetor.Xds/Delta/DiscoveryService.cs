using Grpc.Core;
using Praetor.Grpc;
using Praetor.Grpc.Serving;

namespace Praetor.Xds.Delta;

/// <summary>Envoy's aggregated discovery service. As in Consul, only its incremental method is served.</summary>
internal sealed class DiscoveryService(XdsServer server)
    : AggregatedDiscoveryService.AggregatedDiscoveryServiceBase,
        IGrpcService
{
    public void AddTo(GrpcMethods methods)
    {
        methods.Accept(DiscoveryRequest.Parser);
        methods.Accept(DeltaRequest.Parser, ReconnectRequest.LengthMax, RequestFields.AreFew);
        AggregatedDiscoveryService.BindService(methods, this);
    }

    public override Task StreamAggregatedResources(
        IAsyncStreamReader<DiscoveryRequest> requestStream,
        IServerStreamWriter<DiscoveryResponse> responseStream,
        ServerCallContext context
    ) => throw new RpcException(new Status(StatusCode.Unknown, "not implemented"));

    public override async Task DeltaAggregatedResources(
        IAsyncStreamReader<DeltaRequest> requestStream,
        IServerStreamWriter<DeltaResponse> responseStream,
        ServerCallContext context
    )
    {
        using var stream = new ProxyStream(server, context.Token());
        var responses = new SlicedReplies<DeltaResponse>(responseStream, context, ResponsePieces.Split);
        await stream.RunAsync(requestStream, responses, context.CancellationToken);
    }
}
