using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Praetor.Grpc.Messages;
using Praetor.Grpc.Protos;
using Praetor.Grpc.Serving;
using Praetor.Model.Mesh;
using Praetor.ServerCalls;

namespace Praetor.Grpc.Services;

/// <summary>
/// Serves the mesh's root certificates to dataplanes, and signs their leaf certificates. Consul servers also use this
/// service to forward a signing request to the leader.
/// </summary>
internal sealed class CAService(IServerLink link, IDataplaneCalls calls)
    : ConnectCAService.ConnectCAServiceBase,
        IGrpcService
{
    // The CA accepts a CSR of up to 64 KiB. This limit is higher, so that a slightly longer CSR gets the CA's error
    // message.
    private const int SignLengthMax = 128 * 1024;

    public void AddTo(GrpcMethods methods)
    {
        methods.Accept(WatchRootsRequest.Parser);
        methods.Accept(SignRequest.Parser, SignLengthMax);
        ConnectCAService.BindService(methods, this);
    }

    public override Task WatchRoots(
        WatchRootsRequest request,
        IServerStreamWriter<WatchRootsResponse> responseStream,
        ServerCallContext context
    ) =>
        responseStream.SendEachAsync(
            calls.WatchRootsAsync(context.Token(), context.CancellationToken),
            static roots => new WatchRootsResponse
            {
                ActiveRootId = roots.ActiveRootID,
                TrustDomain = roots.TrustDomain,
                Roots = { roots.Roots.Each(ToRootMessage) },
            },
            context.CancellationToken
        );

    public override async Task<SignResponse> Sign(SignRequest request, ServerCallContext context)
    {
        if (request.Csr.Length == 0)
        {
            throw new RpcException(new Status(StatusCode.InvalidArgument, "CSR is required"));
        }

        var sign = new CASignRequest { CSR = request.Csr, Token = context.Token() };
        var leaf = (await link.CallAsync(CAMethods.Sign, sign, context.CancellationToken)).OrThrow();
        return new SignResponse { CertPem = leaf.CertPEM };
    }

    private static Protos.CARoot ToRootMessage(Model.Mesh.CARoot root) =>
        new()
        {
            Id = root.ID,
            Name = root.Name,
            SerialNumber = root.SerialNumber,
            SigningKeyId = root.SigningKeyID,
            RootCert = root.RootCert,
            IntermediateCerts = { root.IntermediateCerts ?? [] },
            Active = root.Active,
            RotatedOutAt = Timestamp.FromDateTimeOffset(root.RotatedOutAt.ToDateTimeOffset()),
        };
}
