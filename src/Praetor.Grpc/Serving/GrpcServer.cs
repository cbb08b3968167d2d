using System.Diagnostics.Metrics;
using System.Net;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Praetor.Foundation.Limits;

namespace Praetor.Grpc.Serving;

/// <summary>
/// Serves gRPC on connections that a port hands over. Kestrel speaks HTTP/2 on them. It and the gRPC library are
/// started for the first connection, since many servers never get one.
/// </summary>
/// <param name="services">What it serves. Enumerated for the first connection.</param>
/// <param name="queue">Divides the processors and the memory among the clients.</param>
/// <param name="time">For the time that a request may take to arrive, and a reply to be taken.</param>
/// <param name="loggers">Where it logs.</param>
/// <param name="meters">Where measurements go; null if none are reported.</param>
public sealed class GrpcServer(
    IEnumerable<IGrpcService> services,
    FairQueue queue,
    TimeProvider time,
    ILoggerFactory loggers,
    IMeterFactory? meters = null
) : IDisposable
{
    private readonly GrpcMetrics _metrics = new("server", meters);
    private readonly ServerPortListener _connections = new(queue);

    // Guards the fields below.
    private readonly Lock _gate = new();
    private KestrelServer? _kestrel;
    private Task? _started;

    /// <summary>How long a connection without a call stays open; by default as long as Kestrel lets it.</summary>
    public TimeSpan? IdleTimeout { get; init; }

    /// <summary>Serves a connection; completes when it has ended.</summary>
    public async Task ServeAsync(Stream connection, IPAddress client, CancellationToken stopping)
    {
        await StartedAsync();
        _metrics.Opened();
        try
        {
            await _connections.ServeAsync(connection, client, stopping);
        }
        finally
        {
            _metrics.Closed();
        }
    }

    public void Dispose()
    {
        _kestrel?.Dispose();
        _metrics.Dispose();
    }

    private Task StartedAsync()
    {
        lock (_gate)
        {
            if (_started is null)
            {
                _kestrel = new KestrelServer(Options.Create(NewOptions()), _connections, loggers);
                _started = _kestrel.StartAsync(
                    new GrpcApplication(
                        GrpcMethods.Bind(services),
                        queue,
                        _metrics,
                        time,
                        loggers.CreateLogger<GrpcApplication>()
                    ),
                    CancellationToken.None
                );
            }

            return _started;
        }
    }

    private KestrelServerOptions NewOptions()
    {
        var options = new KestrelServerOptions { AddServerHeader = false };

        // TLS has ended before Kestrel gets a connection, and its clients still say https.
        options.AllowAlternateSchemes = true;
        options.Limits.KeepAliveTimeout = IdleTimeout ?? options.Limits.KeepAliveTimeout;
        // A client agent has one stream for each service that its clients wait for: as many as a yamux session may
        // have.
        options.Limits.Http2.MaxStreamsPerConnection = 8192;
        options.Limits.Http2.KeepAlivePingDelay = TimeSpan.FromSeconds(30);
        options.Limits.Http2.KeepAlivePingTimeout = TimeSpan.FromSeconds(20);

        // A stream may last for days: RequestReader limits each message.
        options.Limits.MaxRequestBodySize = null;

        // A path and a token.
        options.Limits.MaxRequestHeadersTotalSize = GrpcMethods.SmallLengthMax;

        // The port limits connections itself.
        options.Limits.MaxConcurrentConnections = null;
        options.Listen(ServerPortListener.ListenAddress, static listen => listen.Protocols = HttpProtocols.Http2);
        return options;
    }
}
