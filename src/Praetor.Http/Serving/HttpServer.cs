using System.Net;
using System.Net.Sockets;
using System.Text;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Network;
using Praetor.Http.Routing;
using Praetor.Sockets;

namespace Praetor.Http.Serving;

/// <summary>
/// The listeners of the HTTP API. Kestrel is used bare, without a host: the agent owns the order of start and stop, and
/// a request costs no more than Kestrel itself and our handler.
/// </summary>
public sealed class HttpServer : IAsyncDisposable
{
    // Go's server accepts headers that are this many bytes longer than its limit.
    private const int HeaderSlack = 4096;

    /// <summary>The concurrent requests on one HTTP/2 connection.</summary>
    internal const int StreamsMax = 250;

    /// <summary>A request whose body arrives more slowly gets status 408.</summary>
    internal static readonly MinDataRate BodyRateMin = new(bytesPerSecond: 240, gracePeriod: TimeSpan.FromSeconds(10));

    private readonly FairQueue _queue;
    private readonly IReadOnlyList<EndPoint> _addresses;
    private readonly IServer _kestrel;
    private readonly ApiApplication _application;
    private readonly ServiceProvider _services;
    private readonly ConnectionLimit _limit;
    private readonly HttpMetrics _metrics;

    internal HttpServer(
        IReadOnlyList<EndPoint> addresses,
        RouteTable routes,
        ApiSettings settings,
        ILoggerFactory loggers
    )
    {
        _queue = settings.Queue;
        _addresses = [.. addresses, .. settings.Https?.Addresses ?? []];
        _limit = new ConnectionLimit(
            settings.ConnectionsPerClientMax,
            TimeProvider.System,
            loggers.CreateLogger<ConnectionLimit>()
        );
        _services = KestrelServices.Create(
            options =>
            {
                Configure(options, settings);
                foreach (var address in addresses)
                {
                    options.Listen(address, listen => Configure(listen, https: null));
                }

                foreach (var address in settings.Https?.Addresses ?? [])
                {
                    options.Listen(address, listen => Configure(listen, settings.Https));
                }
            },
            settings,
            loggers
        );
        _kestrel = _services.GetRequiredService<IServer>();
        _metrics = new HttpMetrics(settings.Meters, settings.NodeName);
        _application = new ApiApplication(routes, settings, _metrics, loggers.CreateLogger<ApiApplication>());
    }

    /// <summary>Binds the addresses, and starts serving.</summary>
    /// <exception cref="IOException">An address is in use, or does not belong to this host.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        // Without an address, Kestrel would listen on localhost:5000.
        if (_addresses.Count == 0)
        {
            return;
        }

        foreach (var address in _addresses.OfType<UnixDomainSocketEndPoint>())
        {
            ListenSockets.DeleteFile(address.ToString());
        }

        try
        {
            await _kestrel.StartAsync(_application, cancellationToken);
        }
        catch (SocketException failure)
        {
            throw new IOException($"listening for HTTP on {string.Join(", ", _addresses)}: {failure.Message}", failure);
        }
    }

    /// <summary>
    /// Where it listens, with the ports the system chose for those that were 0; empty before it is started.
    /// </summary>
    public IReadOnlyList<EndPoint> BoundAddresses =>
        [
            .. (_kestrel.Features.Get<IServerAddressesFeature>()?.Addresses ?? []).Select(static address =>
                (EndPoint)IPText.ParseEndPoint(new Uri(address).Authority)
            ),
        ];

    /// <summary>Sets how many connections one client address may have from now on; 0 is no limit.</summary>
    public void LimitConnections(int perClientMax) => _limit.PerClientMax = perClientMax;

    /// <summary>Stops taking connections and lets requests under way finish, until the token is cancelled.</summary>
    public Task StopAsync(CancellationToken cancellationToken) => _kestrel.StopAsync(cancellationToken);

    private static void Configure(KestrelServerOptions options, ApiSettings settings)
    {
        options.AddServerHeader = false;
        options.AllowSynchronousIO = false;
        // As in Go's server, headers need not be ASCII, the host of an absolute URL overrides the Host header, and an
        // HTTP/2 connection carries 250 concurrent requests.
        options.RequestHeaderEncodingSelector = static _ => Encoding.UTF8;
        options.ResponseHeaderEncodingSelector =
            settings.ResponseHeaders.Count > 0 ? static _ => Encoding.UTF8 : ChooseHeaderEncoding;
        options.AllowHostHeaderOverride = true;
        // A proxy that adds TLS may pass on the scheme http in an HTTP/2 request.
        options.AllowAlternateSchemes = true;
        options.Limits.Http2.MaxStreamsPerConnection = StreamsMax;
        // Each route limits its own body, because the limits differ and the errors must match Consul's.
        options.Limits.MaxRequestBodySize = null;
        var headersMax = settings.HeaderBytesMax + HeaderSlack;
        options.Limits.MaxRequestBufferSize = Math.Max(headersMax, 1024 * 1024);
        options.Limits.MaxRequestLineSize = headersMax;
        options.Limits.MaxRequestHeadersTotalSize = headersMax;
        // Go has no such limit, but Kestrel's cost for a repeated header name grows with the square of the number.
        options.Limits.MaxRequestHeaderCount = SizeLimits.Requests.HeaderLines;
        // Disconnect a client that does not finish its request or read its response. A blocking query is not affected,
        // because nothing is sent while it waits.
        options.Limits.MinRequestBodyDataRate = BodyRateMin;
        options.Limits.MinResponseDataRate = new MinDataRate(2048, TimeSpan.FromSeconds(10));
        options.Limits.MaxResponseBufferSize = 16 * 1024;
        if (settings.Timeouts.ReadHeader > TimeSpan.Zero)
        {
            options.Limits.RequestHeadersTimeout = settings.Timeouts.ReadHeader;
        }

        if (settings.Timeouts.Idle > TimeSpan.Zero)
        {
            options.Limits.KeepAliveTimeout = settings.Timeouts.Idle;
        }
    }

    /// <summary>
    /// Null means ASCII, which Kestrel writes faster. Only a reason can hold a name that a user chose.
    /// </summary>
    private static Encoding? ChooseHeaderEncoding(string name) =>
        name.StartsWith("X-Consul-", StringComparison.Ordinal) && name != "X-Consul-Reason" ? null : Encoding.UTF8;

    private void Configure(ListenOptions listen, HttpsListeners? https)
    {
        // Without TLS no client speaks HTTP/2: browsers and Go's client agree on it in the TLS handshake.
        listen.Protocols = https is null ? HttpProtocols.Http1 : HttpProtocols.Http1AndHttp2;
        listen.Use(serve => _limit.Wrap(serve, responses: https is null));
        listen.Use(DirectOutput.ToSocket);
        if (https is not null)
        {
            HttpsHandshake.AddTo(listen, https, _queue);
            listen.Use(DirectOutput.ToTlsStream);
        }

        listen.Use(static serve =>
            connection =>
            {
                var input = new FirstRequestReader(connection.Transport.Input, encodesTarget: true);
                connection.Transport = new DuplexPipe(input, connection.Transport.Output);
                return serve(connection);
            }
        );
        listen.Use(serve => MeteredConnections.Wrap(serve, _queue.Connections));
    }

    public async ValueTask DisposeAsync()
    {
        _kestrel.Dispose();
        _metrics.Dispose();
        await _services.DisposeAsync();
    }
}
