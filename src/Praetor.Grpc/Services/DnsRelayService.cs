using System.Net;
using Google.Protobuf;
using Grpc.Core;
using Praetor.Grpc.Protos;
using Praetor.Grpc.Serving;

namespace Praetor.Grpc.Services;

/// <summary>Handles a DNS query in the same way as the agent's DNS port.</summary>
/// <returns>
/// The response. Empty if the message is not a query, and null if the client has too many pending queries.
/// </returns>
public delegate ValueTask<byte[]?> DnsRelay(
    ReadOnlyMemory<byte> message,
    bool isTcp,
    IPAddress client,
    CancellationToken cancellationToken
);

/// <summary>
/// Serves the DNS queries that a dataplane forwards. As on the DNS port, the agent's token decides which records are
/// visible.
/// </summary>
internal sealed class DnsRelayService(DnsRelay relay) : DNSService.DNSServiceBase, IGrpcService
{
    public void AddTo(GrpcMethods methods)
    {
        methods.Accept(QueryRequest.Parser);
        DNSService.BindService(methods, this);
    }

    public override async Task<QueryResponse> Query(QueryRequest request, ServerCallContext context)
    {
        if (request.Protocol is not (Protocol.Tcp or Protocol.Udp))
        {
            throw new RpcException(
                new Status(StatusCode.InvalidArgument, "error protocol type not set: PROTOCOL_UNSET_UNSPECIFIED")
            );
        }

        // A client on a Unix socket has no address.
        var client = context.GetHttpContext().Connection.RemoteIpAddress ?? IPAddress.Loopback;
        return await relay(
            request.Msg.Memory,
            request.Protocol == Protocol.Tcp,
            client,
            context.CancellationToken
        ) switch
        {
            null => throw new RpcException(new Status(StatusCode.ResourceExhausted, "too many DNS queries at once")),
            [] => throw new RpcException(new Status(StatusCode.Internal, "failure decoding dns request")),
            var response => new QueryResponse { Msg = UnsafeByteOperations.UnsafeWrap(response) },
        };
    }
}
