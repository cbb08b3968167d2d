using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Limits;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Upstreams;

/// <summary>
/// An exchange in HTTP/1.1, on a connection from the pool or on a new one. .NET's own client is not used, because it
/// reads the response only after it has sent the whole request.
/// </summary>
internal sealed class Http1Exchange(
    OutgoingRequest request,
    Host host,
    Http1Pool pool,
    TimeProvider time,
    CancellationToken cancelled
) : IExchange
{
    private Http1Transfer? _transfer;

    private Http1Transfer Current => _transfer ?? throw new InvalidOperationException("The request has not been sent.");

    public async ValueTask<int> SendAsync(IHeaderDictionary responseHeaders)
    {
        if (pool.Take(host) is { } reused)
        {
            _transfer = new Http1Transfer(reused, request, responseHeaders, cancelled);
            if (await _transfer.StartAsync())
            {
                return await _transfer.ReadHeadAsync();
            }

            // The upstream may have closed the idle connection just as the request was sent (RFC 9112, section 9.3.1).
            var mayResend = MayResend(reused.Transport);
            await DisposeAsync();
            if (!mayResend || request.Body is { IsSmall: false })
            {
                throw Closed();
            }

            request.Body?.Rewind();
        }

        var dialed = new Http1Connection(await DialAsync());
        _transfer = new Http1Transfer(dialed, request, responseHeaders, cancelled);
        return await _transfer.StartAsync() ? await _transfer.ReadHeadAsync() : throw Closed();
    }

    public ValueTask<ReadOnlyMemory<byte>> ReadAsync() => Current.ReadAsync();

    public ValueTask WriteAsync(ReadOnlyMemory<byte> bytes) =>
        Current.Connection.Transport.Stream.WriteAsync(bytes, CancellationToken.None);

    public async Task EndSendingAsync()
    {
        await Current.Connection.Transport.EndSendingAsync();
        await Current.Connection.Transport.WaitForDeliveryAsync(time, cancelled);
    }

    // Envoy drops the trailers of HTTP/1.1 too.
    public void CopyTrailersTo(IHeaderDictionary trailers) { }

    /// <summary>Completes when the request has been sent, or can no longer be sent. It does not throw.</summary>
    public Task FinishSendingAsync() => Current.Sending;

    public async ValueTask DisposeAsync()
    {
        if (_transfer is { } transfer)
        {
            _transfer = null;
            if (await transfer.EndAsync())
            {
                pool.Return(host, transfer.Connection);
            }
        }
    }

    private async Task<Connection> DialAsync()
    {
        var bytes = host.Cluster.Dialer.Tls is null ? 0 : MemoryCosts.TlsHandshake;
        request.Charge?.Add(bytes);
        try
        {
            return await host.Cluster.Dialer.DialAsync(host.Address, cancelled);
        }
        finally
        {
            request.Charge?.Add(-bytes);
        }
    }

    private static IOException Closed() => new("the connection was closed");

    /// <summary>
    /// An upstream with TLS is normally another sidecar, which has already resent the request to its application. To
    /// such an upstream, a request is resent only if the upstream has certainly not read all of it.
    /// </summary>
    private bool MayResend(Connection closed) =>
        OutgoingRequest.IsIdempotent(request.Method)
        && !cancelled.IsCancellationRequested
        && (
            host.Cluster.Dialer.Tls is null
            || TcpState.Read(closed.Socket) is { WasReset: true } or { HasUndeliveredBytes: true }
        );
}
