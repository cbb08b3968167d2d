using System.Net;
using System.Net.Sockets;
using Praetor.Sockets;

namespace Praetor.RestClient.Connecting;

/// <summary>Connects to an HTTP API, and reports a failure with Go's error text.</summary>
internal static class ApiConnections
{
    /// <summary>Opens a TCP connection to one of the host's addresses.</summary>
    /// <param name="keepAlive">See <see cref="ConnectionSettings.KeepAlive"/>.</param>
    public static async ValueTask<Stream> TcpAsync(
        DnsEndPoint endpoint,
        TimeSpan keepAlive,
        CancellationToken cancellationToken
    )
    {
        var dialer = keepAlive.Ticks switch
        {
            <= 0 => Dialer.Streams,
            > 0 => Dialer.Streams with
            {
                KeepAlive = new() { Idle = keepAlive, Interval = keepAlive },
            },
        };
        var addresses = await ResolveAsync(endpoint.Host, cancellationToken);
        try
        {
            var socket = await dialer.ConnectAsync(addresses, endpoint.Port, cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch (SocketException rejected)
        {
            var first = new IPEndPoint(addresses[0], endpoint.Port);
            throw new DialException($"dial tcp {first}: connect: {SocketErrors.Describe(rejected)}", rejected);
        }
    }

    /// <summary>Opens a connection to a Unix socket.</summary>
    public static async ValueTask<Stream> UnixAsync(string path, CancellationToken cancellationToken)
    {
        try
        {
            var socket = await Dialer.Streams.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch (SocketException rejected)
        {
            // .NET has no code for ENOENT.
            var isMissing = rejected.SocketErrorCode == SocketError.AddressNotAvailable;
            var reason = isMissing ? "no such file or directory" : SocketErrors.Describe(rejected);
            throw new DialException($"dial unix {path}: connect: {reason}", rejected);
        }
    }

    private static async ValueTask<IReadOnlyList<IPAddress>> ResolveAsync(
        string host,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await NameLookups.Shared.ResolveAsync(host, cancellationToken);
        }
        catch (SocketException unknown)
        {
            throw new DialException($"dial tcp: lookup {host}: no such host", unknown);
        }
    }
}

/// <summary>The connection could not be opened. The message has Go's error text.</summary>
public sealed class DialException(string message, Exception? cause) : IOException(message, cause);
