using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Grpc.Core;
using Grpc.Net.Client;
using Praetor.Foundation;
using Praetor.Model.Membership;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Port;

namespace Praetor.Grpc.Calling;

/// <summary>
/// Holds a gRPC channel for each server. Its HTTP/2 connection is opened by the first call, and closed after two idle
/// minutes. Thread-safe.
/// </summary>
internal sealed class ServerChannels : IDisposable
{
    // A snapshot is sent instance by instance; only a change of very many at once is large.
    private const int MessageLengthMax = 64 * 1024 * 1024;

    // More than the servers of a large federation. At this limit the cache is cleared, so that channels of removed
    // servers do not accumulate. A channel owns no connection, so its calls continue.
    private const int ChannelsMax = 1024;

    // With these times, a blocking query leaves a silent connection within 15 seconds, as on an RPC connection.
    private static readonly TimeSpan WatchedKeepAlive = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan WatchedKeepAliveTimeout = TimeSpan.FromSeconds(7);

    private static readonly HttpRequestOptionsKey<ServerAddress> ServerKey = new("server");

    private readonly ServerDialer _dialer;
    private readonly GrpcMetrics _metrics;
    private readonly SocketsHttpHandler _connections;
    private readonly SocketsHttpHandler _watchedConnections;
    private readonly ConcurrentDictionary<(ServerAddress Server, bool IsWatched), GrpcChannel> _channels = [];
    private long _lastBehindGateway;

    public ServerChannels(ServerDialer dialer, TimeSpan keepAlive, TimeSpan keepAliveTimeout, IMeterFactory? meters)
    {
        _dialer = dialer;
        _metrics = new GrpcMetrics("client", meters);
        _connections = CreateConnections(keepAlive, keepAliveTimeout);
        _watchedConnections = CreateConnections(
            keepAlive < WatchedKeepAlive ? keepAlive : WatchedKeepAlive,
            keepAliveTimeout < WatchedKeepAliveTimeout ? keepAliveTimeout : WatchedKeepAliveTimeout
        );
    }

    /// <summary>
    /// Whether a call failed because no connection could be opened, so that the server has received nothing.
    /// </summary>
    public static bool WasNotSent(RpcException failed) =>
        failed.Status.DebugException?.InnerException is UnreachableException;

    /// <summary>The channel for a generated client.</summary>
    /// <param name="isWatched">Whether the connection is pinged every few seconds while it has calls.</param>
    public GrpcChannel To(ServerAddress server, bool isWatched)
    {
        if (_channels.Count >= ChannelsMax)
        {
            _channels.Clear();
        }

        return _channels.GetOrAdd((server, isWatched), NewChannel);
    }

    public void Dispose()
    {
        _connections.Dispose();
        _watchedConnections.Dispose();
        _metrics.Dispose();
    }

    private SocketsHttpHandler CreateConnections(TimeSpan keepAlive, TimeSpan keepAliveTimeout)
    {
#pragma warning disable RS0030 // This handler does no handshake: its addresses are http, and the dialer adds TLS.
        return new SocketsHttpHandler
        {
            UseProxy = false,
            UseCookies = false,
            AllowAutoRedirect = false,
            ActivityHeadersPropagator = null,
            PooledConnectionIdleTimeout = TimeSpan.FromMinutes(2),
            KeepAlivePingDelay = AtLeastASecond(keepAlive),
            KeepAlivePingTimeout = AtLeastASecond(keepAliveTimeout),
            KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
            ConnectCallback = DialAsync,
        };
#pragma warning restore RS0030
    }

    /// <summary>
    /// Passing an HttpClient instead of a handler disables the library's own sockets and load balancing.
    /// </summary>
    private GrpcChannel NewChannel((ServerAddress Server, bool IsWatched) to) =>
        GrpcChannel.ForAddress(
            $"http://{ChooseUriAuthority(to.Server)}",
            new GrpcChannelOptions
            {
                HttpClient = new HttpClient(
                    new ServerHandler(to.Server, _metrics, to.IsWatched ? _watchedConnections : _connections)
                )
                {
                    Timeout = Timeout.InfiniteTimeSpan,
                },
                MaxReceiveMessageSize = MessageLengthMax,
                CompressionProviders = [],
            }
        );

    /// <summary>
    /// Gives each server behind a gateway a unique URI authority. The HTTP client pools connections by authority, and
    /// different datacenters may use the same addresses.
    /// </summary>
    private string ChooseUriAuthority(ServerAddress server) =>
        _dialer.Gateways?.LeadsTo(server.Datacenter) == true
            ? $"behind-gateway-{Interlocked.Increment(ref _lastBehindGateway)}"
            : server.Address;

    private async ValueTask<Stream> DialAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        Invariant.Check(
            context.InitialRequestMessage.Options.TryGetValue(ServerKey, out var server),
            "Every gRPC request names its server."
        );
        try
        {
            var connection = await _dialer.DialAsync(server, ConnectionKind.Grpc, cancellationToken);
            _metrics.Opened();
            return new ObservedStream(connection, _metrics.Closed);
        }
        catch (IOException unreachable)
        {
            throw new UnreachableException(unreachable);
        }
    }

    // The HTTP client accepts no less.
    private static TimeSpan AtLeastASecond(TimeSpan time) =>
        time > TimeSpan.FromSeconds(1) ? time : TimeSpan.FromSeconds(1);

    /// <summary>No connection could be opened, so that nothing was sent.</summary>
    private sealed class UnreachableException(IOException cause) : IOException(cause.Message, cause);

    /// <summary>
    /// Counts each call and attaches its server, because the dialer also needs the datacenter and the TLS setting.
    /// </summary>
    private sealed class ServerHandler(ServerAddress server, GrpcMetrics metrics, HttpMessageHandler connections)
        : DelegatingHandler(connections)
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            metrics.Called();
            request.Options.Set(ServerKey, server);
            return base.SendAsync(request, cancellationToken);
        }
    }
}
