using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Proxy.Streams;
using Praetor.Proxy.Upstreams;

namespace Praetor.Proxy.Http;

/// <summary>
/// Relays a WebSocket. Each side may use the upgrade of HTTP/1.1 (RFC 6455) or the extended CONNECT of HTTP/2
/// (RFC 8441). Only HTTP/1.1 has a key in its handshake, so the proxy supplies the half that is missing.
/// </summary>
internal sealed class WebSocketTunnel(HttpCall call, IExchange exchange, IdleTimeout idle)
{
    // RFC 6455, section 1.3.
    private const string KeySuffix = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

    private volatile bool _hasClientClosed;

    public static void PrepareRequest(IHeaderDictionary headers)
    {
        if (headers.SecWebSocketKey.Count == 0)
        {
            headers.SecWebSocketKey = Convert.ToBase64String(RandomNumberGenerator.GetBytes(16));
        }
    }

    /// <summary>
    /// Rejects a response that would open a tunnel, unless the client requested a WebSocket and the response accepts
    /// that upgrade. A tunnel with another protocol could carry requests that bypass the intentions.
    /// </summary>
    /// <exception cref="InvalidResponseException">The response is rejected.</exception>
    public static void ValidateResponse(HttpCall call, int status)
    {
        var isWebSocket =
            call.IsWebSocket
            && "websocket".Equals(call.Context.Response.Headers.Upgrade, StringComparison.OrdinalIgnoreCase);
        if (status == StatusCodes.Status101SwitchingProtocols && !isWebSocket)
        {
            throw new InvalidResponseException("it switches to a protocol that the client has not requested");
        }

        if (status is >= 200 and < 300 && call.IsWebSocket && HttpProtocol.IsHttp2(call.Context.Request.Protocol))
        {
            throw new InvalidResponseException("it ignores the request for a WebSocket");
        }
    }

    /// <summary>Completes the client's handshake, and relays bytes until one side closes.</summary>
    public async Task RunAsync()
    {
        var client = await AcceptAsync();
        var sending = SendAsync(client);
        try
        {
            while (await exchange.ReadAsync() is { IsEmpty: false } piece)
            {
                idle.Restart();
                call.BytesSent += piece.Length;
                await client.WriteAsync(piece, idle.Token);
            }
        }
        catch (Exception ended) when (Connection.HasEnded(ended) && _hasClientClosed)
        {
            // This is the normal end of a WebSocket.
        }
        finally
        {
            idle.Cancel();
            await sending;
        }
    }

    private async Task<Stream> AcceptAsync()
    {
        var context = call.Context;
        var headers = context.Response.Headers;
        headers.ContentLength = null;
        if (context.Features.Get<IHttpExtendedConnectFeature>() is { IsExtendedConnect: true } connect)
        {
            context.Response.StatusCode = StatusCodes.Status200OK;
            headers.SecWebSocketAccept = default;
            return await connect.AcceptAsync();
        }

        headers.Upgrade = "websocket";
        if (headers.SecWebSocketAccept.Count == 0)
        {
            var key = Encoding.Latin1.GetBytes(context.Request.Headers.SecWebSocketKey + KeySuffix);

            // The protocol prescribes SHA-1, and the hash protects nothing.
#pragma warning disable CA5350
            headers.SecWebSocketAccept = Convert.ToBase64String(SHA1.HashData(key));
#pragma warning restore CA5350
        }

        call.Downstream.IsTunnel = true;
        return await context.Features.GetRequiredFeature<IHttpUpgradeFeature>().UpgradeAsync();
    }

    private async Task SendAsync(Stream client)
    {
        try
        {
            await StreamCopy.RunAsync(client, WriteAsync, flush: null, idle.Token);
            _hasClientClosed = true;
            await exchange.EndSendingAsync();
            idle.Cancel();
        }
        catch (Exception ended) when (Connection.HasEnded(ended))
        {
            // If the upstream has failed, the other direction delivers its last bytes and then fails too. If the client
            // has failed, Kestrel aborts the call.
        }
        catch
        {
            // The other direction could wait for ever, and this exception would never be reported.
            idle.Cancel();
            throw;
        }

        ValueTask WriteAsync(ReadOnlyMemory<byte> piece)
        {
            idle.Restart();
            call.BytesReceived += piece.Length;
            return exchange.WriteAsync(piece);
        }
    }
}
