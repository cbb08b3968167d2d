using System.Net;
using System.Text;
using System.Threading.Channels;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Options;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Metering;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Http;

/// <summary>
/// A Kestrel server for one HTTP version, with the limits of a proxy. It has no socket and no ASP.NET Core host.
/// </summary>
internal sealed class HttpServer
    : IConnectionListenerFactory,
        IConnectionListener,
        IHttpApplication<HttpContext>,
        IDisposable
{
    // Envoy's limit.
    private const int FieldsMax = 100;

    // Per connection. Kestrel closes a connection whose client resets streams faster than they finish.
    internal const int StreamsMax = 1024;

    /// <summary>How many bytes of its body an HTTP/2 request may send ahead of the upstream.</summary>
    internal const int StreamWindow = 256 * 1024;

    // Longer than a round trip. Most clients close the connection earlier, when their last stream has ended.
    private static readonly TimeSpan GoAwayGrace = TimeSpan.FromSeconds(1);

    // Kestrel normally accepts each connection immediately. If this queue is full, new connections wait.
    private readonly Channel<HandedConnection> _handed = Channel.CreateBounded<HandedConnection>(64);
    private readonly ProxyLog _log;
    private readonly TimeProvider _time;
    private readonly KestrelServer _kestrel;
    private readonly Task _started;

    public HttpServer(bool isHttp2, int headersKiB, ProxyLog log, TimeProvider time)
    {
        _log = log;
        _time = time;
        _kestrel = new KestrelServer(
            Options.Create(BuildOptions(isHttp2, headersKiB * 1024)),
            this,
            new KestrelLog(log)
        );
        _started = _kestrel.StartAsync(this, CancellationToken.None);
    }

    /// <summary>Selects this listener in Kestrel's options; nothing is bound to it.</summary>
    public EndPoint EndPoint { get; } = new DnsEndPoint("handed", 0);

    /// <summary>Completes when Kestrel has ended the connection.</summary>
    public async Task ServeAsync(HandedConnection connection)
    {
        await _started;
        await _handed.Writer.WriteAsync(connection, CancellationToken.None);
        await connection.Ended;
    }

    public void Dispose() => _kestrel.Dispose();

    ValueTask<IConnectionListener> IConnectionListenerFactory.BindAsync(
        EndPoint endpoint,
        CancellationToken cancellationToken
    ) => new(this);

    async ValueTask<ConnectionContext?> IConnectionListener.AcceptAsync(CancellationToken cancellationToken) =>
        await _handed.Reader.WaitToReadAsync(cancellationToken) && _handed.Reader.TryRead(out var connection)
            ? connection
            : null;

    ValueTask IConnectionListener.UnbindAsync(CancellationToken cancellationToken)
    {
        _handed.Writer.TryComplete();
        return default;
    }

    ValueTask IAsyncDisposable.DisposeAsync() => default;

    HttpContext IHttpApplication<HttpContext>.CreateContext(IFeatureCollection contextFeatures) =>
        new DefaultHttpContext(contextFeatures);

    Task IHttpApplication<HttpContext>.ProcessRequestAsync(HttpContext context) =>
        context.Features.GetRequiredFeature<HandedConnection>().ServeAsync(context);

    void IHttpApplication<HttpContext>.DisposeContext(HttpContext context, Exception? exception)
    {
        // Ignore aborted requests. A response that was aborted on purpose is shorter than its Content-Length.
        if (exception is not null && !Connection.HasEnded(exception) && !context.RequestAborted.IsCancellationRequested)
        {
            _log.Unexpected(exception);
        }
    }

    private KestrelServerOptions BuildOptions(bool isHttp2, int headersLength)
    {
        var options = new KestrelServerOptions
        {
            AddServerHeader = false,
            // TLS is terminated before Kestrel gets the connection, but clients still send the scheme https.
            AllowAlternateSchemes = true,
            AllowHostHeaderOverride = true,
            RequestHeaderEncodingSelector = HopFields.ChooseEncoding,
            ResponseHeaderEncodingSelector = static _ => Encoding.Latin1,
        };
        var limits = options.Limits;
        (limits.MaxRequestHeadersTotalSize, limits.MaxRequestLineSize, limits.Http2.MaxRequestHeaderFieldSize) = (
            headersLength,
            headersLength,
            headersLength
        );
        (limits.MaxRequestHeaderCount, limits.Http2.MaxStreamsPerConnection) = (FieldsMax, StreamsMax);
        limits.KeepAliveTimeout = HttpServers.IdleTimeMax;

        // Bodies are streamed, and the route's idle timeout aborts a body that stalls.
        (limits.MaxRequestBodySize, limits.MaxRequestBufferSize) = (null, null);
        (limits.MinRequestBodyDataRate, limits.MinResponseDataRate) = (null, null);

        (limits.Http2.InitialConnectionWindowSize, limits.Http2.InitialStreamWindowSize) = (
            ChooseConnectionWindow(),
            StreamWindow
        );
        options.Listen(
            EndPoint,
            listen =>
            {
                listen.Protocols = isHttp2 ? HttpProtocols.Http2 : HttpProtocols.Http1;
                listen.Use(next => connection => ServeUntilRetiredAsync(connection, next));
            }
        );
        return options;
    }

    /// <summary>
    /// A connection from another proxy carries many clients, whose stalled uploads must not use up its window. Kestrel
    /// renews the window only when half of it has been consumed, so it must hold twice the windows of all streams.
    /// </summary>
    /// <remarks>
    /// With little memory, the window is a quarter of the budget, which charges unread bytes twice. The connection then
    /// stalls before the budget would close it, and the calling proxy opens another connection.
    /// </remarks>
    private static int ChooseConnectionWindow() =>
        (int)Math.Clamp(MemoryShares.Ceilings.ProxyConnections.Bytes / 4, 4 << 20, 2 * StreamsMax * StreamWindow);

    private async Task ServeUntilRetiredAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        var lifetime = connection.Features.GetRequiredFeature<IConnectionLifetimeNotificationFeature>();
        var handed = connection.Features.GetRequiredFeature<HandedConnection>();
        var downstream = handed.Downstream;
        await using var closed = downstream.Closed.Register(connection.Abort);
        if (connection.Transport is Http2Meter meter)
        {
            connection.Features.GetRequiredFeature<IConnectionHeartbeatFeature>().OnHeartbeat(_ => meter.Tick(), meter);
        }

        if (handed.GoAway is not { } goAway)
        {
            await using var retired = downstream.Retired.Register(lifetime.RequestClose);
            await next(connection);
            return;
        }

        var serving = next(connection);
        await serving.WaitAsync(downstream.Retired).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!serving.IsCompleted)
        {
            // If the write fails, the connection has ended. If it hangs, it fails when the connection is closed.
            var announcing = goAway.AnnounceAsync(downstream.Closed);
            await Task.WhenAny(serving, announcing);
            await serving.WaitAsync(GoAwayGrace, _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            lifetime.RequestClose();
            await serving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!announcing.IsCompleted)
            {
                downstream.Connection.Abort();
            }

            await announcing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await serving;
    }
}
