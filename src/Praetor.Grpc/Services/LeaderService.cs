using Grpc.Core;
using Praetor.Grpc.Protos;
using Praetor.Grpc.Serving;
using Praetor.Model.Operations;
using Praetor.ServerCalls;

namespace Praetor.Grpc.Services;

/// <summary>Transfers the leadership, which Consul's servers do by gRPC only.</summary>
internal sealed class LeaderService(IServerLink link) : OperatorService.OperatorServiceBase, IGrpcService
{
    public void AddTo(GrpcMethods methods)
    {
        methods.Accept(TransferLeaderRequest.Parser);
        OperatorService.BindService(methods, this);
    }

    public override async Task<TransferLeaderResponse> TransferLeader(
        TransferLeaderRequest request,
        ServerCallContext context
    )
    {
        var transfer = new RaftPeerRequest { ID = request.Id, Token = context.Token() };
        var result = await link.CallAsync(OperatorMethods.TransferLeader, transfer, context.CancellationToken);
        return result.Error is { } error
            ? throw new RpcException(new Status(StatusCode.Unknown, error.Text), ErrorTrailer.Create(error))
            : new TransferLeaderResponse { Success = true };
    }
}
