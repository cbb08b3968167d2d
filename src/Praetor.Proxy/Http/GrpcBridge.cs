using System.Buffers;
using Microsoft.AspNetCore.Http;
using Praetor.Proxy.Streams;
using Praetor.Proxy.Upstreams;

namespace Praetor.Proxy.Http;

/// <summary>
/// Envoy's filter <c>grpc_http1_bridge</c>. It lets an HTTP/1.1 client make unary gRPC calls, by moving the gRPC status
/// from the trailers into the headers.
/// </summary>
internal sealed class GrpcBridge : IRequestFilter
{
    // The response is held until its status has arrived. This is gRPC's default limit for a message.
    private const int LengthMax = 4 << 20;

    public ValueTask<LocalReply?> ApplyAsync(HttpCall call)
    {
        call.IsBridged = call.IsGrpc && !HttpProtocol.IsHttp2(call.Context.Request.Protocol);
        return default;
    }

    /// <summary>Reads the whole response, whose headers are already set, and then sends it.</summary>
    public static async Task RespondAsync(HttpResponse response, IExchange exchange, IdleTimeout idle)
    {
        var body = new ArrayBufferWriter<byte>();
        while (await exchange.ReadAsync() is { IsEmpty: false } piece)
        {
            idle.Restart();
            body.Write(piece.Span);
            if (body.WrittenCount > LengthMax)
            {
                throw new InvalidResponseException("it is too large for a gRPC client that uses HTTP/1.1");
            }
        }

        IHeaderDictionary trailers = new HeaderDictionary();
        exchange.CopyTrailersTo(trailers);
        if (trailers.GrpcStatus.Count > 0)
        {
            (response.Headers.GrpcStatus, response.Headers.GrpcMessage) = (trailers.GrpcStatus, trailers.GrpcMessage);
        }

        if (response.Headers.GrpcStatus is not ([] or ["0"]))
        {
            response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        }

        if (response.StatusCode is not (204 or 205 or 304))
        {
            response.ContentLength = body.WrittenCount;
            await response.Body.WriteAsync(body.WrittenMemory, idle.Token);
        }
    }
}
