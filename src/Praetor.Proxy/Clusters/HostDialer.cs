using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Praetor.Certificates.Connections;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Streams;
using Praetor.Proxy.Tls;
using Praetor.Sockets;

namespace Praetor.Proxy.Clusters;

/// <summary>Connecting to a host failed. The message gives the cause for the log.</summary>
internal sealed class DialException(string message, bool hasTimedOut) : IOException(message)
{
    public bool HasTimedOut => hasTimedOut;
}

/// <summary>Opens the connections of one cluster. Thread-safe.</summary>
/// <param name="tls">Null for plain connections.</param>
internal sealed class HostDialer(Cluster settings, UpstreamTls? tls, TimeProvider time)
{
    private readonly TimeSpan _timeout = settings.ConnectTimeout.TimeoutOr(TimeSpan.FromSeconds(5));
    private readonly Dialer _dialer = Dialer.Streams with
    {
        KeepAlive = ToKeepAlive(settings.UpstreamConnectionOptions?.TcpKeepalive),
    };

    public UpstreamTls? Tls => tls;

    /// <summary>
    /// Connects and does the handshake, both within the cluster's connect timeout. A host name is resolved each time.
    /// </summary>
    /// <exception cref="DialException">The connection or the handshake failed.</exception>
    public async Task<Connection> DialAsync(EndPoint address, CancellationToken cancellationToken)
    {
        using var timeout = new Foundation.Loops.ResettableTimeout(_timeout, time, cancellationToken);
        IDisposable? owned = null;
        try
        {
            var socket = await _dialer.ConnectAsync(address, timeout.Token);
            owned = socket;
            var connection = new Connection(socket);
            owned = connection;
            if (tls is not null)
            {
                // The caller may be on the thread that polls the sockets, and a handshake computes for milliseconds.
                await Task.Yield();
                await tls.ConnectAsync(connection.StartTls(), timeout.Token);
            }

            connection.CompleteInline();
            owned = null;
            return connection;
        }
        catch (OperationCanceledException) when (timeout.IsOver)
        {
            throw new DialException($"no connection within {_timeout.TotalSeconds} s", hasTimedOut: true);
        }
        catch (Exception failure) when (failure is SocketException or IOException or AuthenticationException)
        {
            var reason =
                failure is WrongUpstreamException ? failure.Message : TlsFailure.FindReason(failure) ?? failure.Message;
            throw new DialException(reason, hasTimedOut: false);
        }
        finally
        {
            owned?.Dispose();
        }
    }

    private static KeepAlive ToKeepAlive(TcpKeepalive? configured)
    {
        return new()
        {
            Idle = ToTime(configured?.KeepaliveTime) ?? KeepAlive.Default.Idle,
            Interval = ToTime(configured?.KeepaliveInterval) ?? KeepAlive.Default.Interval,
            Probes = configured?.KeepaliveProbes is > 0 and var probes ? probes : KeepAlive.Default.Probes,
        };

        static TimeSpan? ToTime(uint? seconds) => seconds > 0 ? TimeSpan.FromSeconds(seconds.Value) : null;
    }
}
