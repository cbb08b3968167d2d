using System.Net;
using System.Text;
using Praetor.Certificates.Connections;
using Praetor.Proxy.Clusters;

namespace Praetor.Proxy.Upstreams;

/// <summary>Owns the HTTP connections of one proxy to its upstream hosts. Any thread may call it.</summary>
internal sealed class UpstreamClient(TimeProvider time) : IDisposable
{
    /// <summary>Tells the HTTP/2 client which host a new connection is for.</summary>
    public static readonly HttpRequestOptionsKey<Host> HostOption = new("host");

    /// <summary>
    /// How long an idle connection stays open, also to a host that has been removed. Many load balancers close a
    /// connection after 60 s.
    /// </summary>
    public static readonly TimeSpan IdleTimeMax = TimeSpan.FromSeconds(55);

    private readonly Http1Pool _http1 = new(time);
    private readonly Lazy<HttpMessageInvoker> _http2 = new(NewHttp2Client);

    /// <summary>Creates an exchange, which has not sent anything yet.</summary>
    /// <param name="cancelled">Fails the exchange.</param>
    public IExchange NewExchange(OutgoingRequest request, Host host, bool speaksHttp2, CancellationToken cancelled) =>
        speaksHttp2
            ? new Http2Exchange(request, host, _http2.Value, cancelled)
            : new Http1Exchange(request, host, _http1, cancelled);

    public void Dispose()
    {
        _http1.Dispose();
        if (_http2.IsValueCreated)
        {
            _http2.Value.Dispose();
        }
    }

    /// <summary>The client's URLs have the scheme <c>http</c>, because the cluster's dialer does the TLS.</summary>
    private static HttpMessageInvoker NewHttp2Client()
    {
        var handler = TlsClient.Default.Handler();
        (handler.UseProxy, handler.UseCookies, handler.AllowAutoRedirect) = (false, false, false);
        (handler.AutomaticDecompression, handler.ActivityHeadersPropagator) = (DecompressionMethods.None, null);
        (handler.EnableMultipleHttp2Connections, handler.PooledConnectionIdleTimeout) = (true, IdleTimeMax);
        handler.RequestHeaderEncodingSelector = static (_, _) => Encoding.Latin1;
        handler.ResponseHeaderEncodingSelector = static (_, _) => Encoding.Latin1;
        handler.ConnectCallback = ConnectAsync;
        return new HttpMessageInvoker(handler);
    }

    private static async ValueTask<Stream> ConnectAsync(
        SocketsHttpConnectionContext context,
        CancellationToken cancellationToken
    )
    {
        var host = context.InitialRequestMessage.Options.TryGetValue(HostOption, out var given)
            ? given
            : throw new InvalidOperationException("A request names no host.");
        return (await host.Cluster.Dialer.DialAsync(host.Address, cancellationToken)).Stream;
    }
}
