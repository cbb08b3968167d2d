using System.Diagnostics.Metrics;
using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Metering;

namespace Praetor.Grpc.Serving;

/// <summary>
/// Serves gRPC on the connections that a port hands over, with Kestrel as the HTTP/2 server. Kestrel and the gRPC
/// library start at the first connection, because many servers never get one.
/// </summary>
/// <param name="services">The gRPC services. They are enumerated at the first connection.</param>
/// <param name="queue">Divides the processors and the memory among the clients.</param>
/// <param name="time">The clock for the timeouts of reading a request and writing a reply.</param>
/// <param name="loggers">Creates the loggers for Kestrel and for the calls.</param>
/// <param name="meters">Creates the meter. Null if no metrics are reported.</param>
public sealed class GrpcServer(
    IEnumerable<IGrpcService> services,
    FairQueue queue,
    TimeProvider time,
    ILoggerFactory loggers,
    IMeterFactory? meters = null
) : IDisposable
{
    /// <summary>
    /// The concurrent calls on one connection. A client agent has one stream for each service that its clients watch.
    /// The limit is the same as for a yamux session.
    /// </summary>
    internal const int StreamsMax = 8192;

    private readonly GrpcMetrics _metrics = new("server", meters);
    private readonly ServerPortListener _connections = new(queue);

    // Guards the fields below.
    private readonly Lock _gate = new();
    private KestrelServer? _kestrel;
    private Task? _started;

    /// <summary>How long a connection without a call stays open. Null selects Kestrel's default.</summary>
    public TimeSpan? IdleTimeout { get; init; }

    /// <summary>How long a client may be silent before it is pinged. The minimum is one second.</summary>
    public TimeSpan KeepAliveInterval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>How long the response to a ping may take. The minimum is one second.</summary>
    public TimeSpan KeepAliveTimeout { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>Serves a connection, and completes when the connection has closed.</summary>
    public async Task ServeAsync(Stream connection, IPAddress client, CancellationToken stopping)
    {
        using var lease = queue.LeaseConnection(client, MemoryCosts.MultiplexedConnection);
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

        // TLS is terminated before Kestrel gets a connection, but clients still send the scheme https.
        options.AllowAlternateSchemes = true;
        options.Limits.KeepAliveTimeout = IdleTimeout ?? options.Limits.KeepAliveTimeout;
        options.Limits.Http2.MaxStreamsPerConnection = StreamsMax;
        options.Limits.Http2.KeepAlivePingDelay = KeepAliveInterval;
        options.Limits.Http2.KeepAlivePingTimeout = KeepAliveTimeout;

        // A stream can last for days, so its total size is unlimited. RequestReader limits each message.
        options.Limits.MaxRequestBodySize = null;

        // The headers need room only for a path and an ACL token.
        options.Limits.MaxRequestHeadersTotalSize = GrpcMethods.SmallLengthMax;

        // The port limits connections itself.
        options.Limits.MaxConcurrentConnections = null;
        options.Listen(
            ServerPortListener.ListenAddress,
            static listen =>
            {
                listen.Protocols = HttpProtocols.Http2;
                listen.Use(static serve => connection => ServeWithHeartbeatAsync(connection, serve));
            }
        );
        return options;
    }

    private static Task ServeWithHeartbeatAsync(ConnectionContext connection, ConnectionDelegate serve)
    {
        var meter = connection.Features.GetRequiredFeature<Http2Meter>();
        connection.Features.GetRequiredFeature<IConnectionHeartbeatFeature>().OnHeartbeat(_ => meter.Tick(), meter);
        return serve(connection);
    }
}
