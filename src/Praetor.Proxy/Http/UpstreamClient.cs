using System.Net;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Praetor.Certificates.Connections;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Streams;
using Yarp.ReverseProxy.Forwarder;

namespace Praetor.Proxy.Http;

/// <summary>
/// YARP's forwarder and .NET's HTTP client, over the connections that clusters dial. They are started for the first
/// request. From any thread.
/// </summary>
internal sealed class UpstreamClient(TimeProvider time) : IDisposable
{
    /// <summary>Where a request says which host a new connection is for.</summary>
    public static readonly HttpRequestOptionsKey<Host> HostOption = new("host");

    // Also how long the connections to a host that is gone stay open. It is below the usual idle time of load
    // balancers.
    private static readonly TimeSpan IdleTimeMax = TimeSpan.FromSeconds(55);

    private readonly Lazy<Parts> _parts = new(() => new Parts(time));

    public ValueTask<ForwarderError> SendAsync(
        HttpCall call,
        Host host,
        ForwarderRequestConfig settings,
        HttpTransformer heads
    ) =>
        _parts.Value.Forwarder.SendAsync(call.Context, host.Origin, _parts.Value.Client, settings, heads, call.Aborted);

    public void Dispose()
    {
        if (_parts.IsValueCreated)
        {
            _parts.Value.Dispose();
        }
    }

    private sealed class Parts : IDisposable
    {
        private readonly ServiceProvider _services = new ServiceCollection()
            .AddLogging()
            .AddHttpForwarder()
            .BuildServiceProvider();

        public Parts(TimeProvider time)
        {
            // Its URLs say http, so it does no TLS itself.
            var handler = TlsClient.Default.Handler();
            (handler.UseProxy, handler.UseCookies, handler.AllowAutoRedirect) = (false, false, false);
            (handler.AutomaticDecompression, handler.ActivityHeadersPropagator) = (DecompressionMethods.None, null);
            (handler.EnableMultipleHttp2Connections, handler.PooledConnectionIdleTimeout) = (true, IdleTimeMax);
            handler.RequestHeaderEncodingSelector = handler.ResponseHeaderEncodingSelector = static (_, _) =>
                Encoding.Latin1;
            handler.ConnectCallback = (context, cancellationToken) => ConnectAsync(context, time, cancellationToken);
            (Client, Forwarder) = (new FlushingInvoker(handler), _services.GetRequiredService<IHttpForwarder>());
        }

        public HttpMessageInvoker Client { get; }

        public IHttpForwarder Forwarder { get; }

        public void Dispose()
        {
            Client.Dispose();
            _services.Dispose();
        }

        private static async ValueTask<Stream> ConnectAsync(
            SocketsHttpConnectionContext context,
            TimeProvider time,
            CancellationToken cancellationToken
        )
        {
            var request = context.InitialRequestMessage;
            var host = request.Options.TryGetValue(HostOption, out var given)
                ? given
                : throw new InvalidOperationException("A request names no host.");
            var connection = await host.Cluster.Dialer.DialAsync(host.Address, cancellationToken);
            return request.Version.Major == 1 ? new SingleAttemptStream(connection, time) : connection.Stream;
        }
    }

    /// <summary>
    /// .NET's client sends a request again, up to three times, if the connection ends before the answer. The
    /// application may have acted on it, and only a route may decide to retry. The client does not retry after an
    /// error, so this stream reports such an end as one.
    /// </summary>
    private sealed class SingleAttemptStream(Connection connection, TimeProvider time) : AsyncStream
    {
        // How long the rest of a request is dropped. Then its client learns that the upstream has left, even if its
        // body has no end.
        private static readonly TimeSpan DropTimeMax = TimeSpan.FromSeconds(5);

        private long? _brokenAt;
        private volatile bool _awaitsResponse;
        private bool _hasResponded;
        private ReadOnlyMemory<byte> _unread;

        /// <summary>
        /// An application may refuse an upload and close without reading it. .NET's client reads that answer only after
        /// it has written all, so what cannot be written is dropped. If there is no answer, the read fails.
        /// </summary>
        public override async ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            if (_brokenAt is { } since)
            {
                if (time.GetElapsedTime(since) > DropTimeMax)
                {
                    throw new IOException("the connection was closed during the request");
                }

                return;
            }

            _awaitsResponse = true;
            try
            {
                await connection.Stream.WriteAsync(buffer, cancellationToken);
            }
            catch (IOException)
            {
                _brokenAt = time.GetTimestamp();
            }
        }

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            if (!_unread.IsEmpty)
            {
                var length = Math.Min(buffer.Length, _unread.Length);
                _unread[..length].CopyTo(buffer);
                _unread = _unread[length..];
                return length;
            }

            var count = await connection.Stream.ReadAsync(buffer, cancellationToken);
            if (count == 0)
            {
                return !buffer.IsEmpty && _awaitsResponse ? throw new IOException("the connection was closed") : 0;
            }

            count = _hasResponded ? count : TakeFirstResponse(buffer.Span[..count]);
            (_awaitsResponse, _hasResponded) = (false, true);
            return count;
        }

        protected override void Dispose(bool disposing)
        {
            connection.Dispose();
            base.Dispose(disposing);
        }

        /// <summary>
        /// A server of HTTP/1.0 closes the connection after its answer without saying so (RFC 9112, section 9.3), and
        /// .NET's client would send the next request into that close. So the client reads a field that says it, after
        /// the status line. Returns how many bytes the client gets now.
        /// </summary>
        private int TakeFirstResponse(ReadOnlySpan<byte> bytes)
        {
            var lineLength = bytes.IndexOf((byte)'\n') + 1;
            if (lineLength == 0 || !bytes.StartsWith("HTTP/1.0 "u8) || bytes.StartsWith("HTTP/1.0 101"u8))
            {
                return bytes.Length;
            }

            _unread = (byte[])[.. "Connection: close\r\n"u8, .. bytes[lineLength..]];
            return lineLength;
        }
    }
}
