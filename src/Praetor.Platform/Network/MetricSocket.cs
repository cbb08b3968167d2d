using System.Globalization;
using System.Net.Sockets;
using Praetor.Foundation.Network;
using Praetor.Sockets;

namespace Praetor.Platform.Network;

/// <summary>
/// A socket to a server of metrics. It connects when there is something to send, and again after each failure, so that
/// the server may start later or move to another address. One caller at a time.
/// </summary>
/// <param name="address">Host and port, or <c>unix://</c> and a path.</param>
/// <param name="usesTcp">Whether to use TCP instead of UDP. Ignored for a Unix socket.</param>
public sealed class MetricSocket(string address, bool usesTcp) : IDisposable
{
    private const string UnixPrefix = "unix://";

    // The default port of statsd, statsite and DogStatsD.
    private const int PortDefault = 8125;

    private Socket? _socket;

    /// <summary>Connects, if it is not connected.</summary>
    /// <exception cref="IOException">The address is invalid or unknown, or the connection fails.</exception>
    public async ValueTask ConnectAsync(CancellationToken cancellationToken)
    {
        if (_socket is not null)
        {
            return;
        }

        try
        {
            _socket = await DialAsync(cancellationToken);
        }
        catch (SocketException rejected)
        {
            throw new IOException($"dial {address}: {SocketErrors.Describe(rejected)}", rejected);
        }
        catch (ArgumentException invalid)
        {
            throw new IOException($"dial {address}: invalid address", invalid);
        }
    }

    /// <summary>Sends a whole packet. If that fails, the connection is closed.</summary>
    /// <exception cref="IOException">The server cannot be reached.</exception>
    public async ValueTask SendAsync(ReadOnlyMemory<byte> packet, CancellationToken cancellationToken)
    {
        await ConnectAsync(cancellationToken);
        var isSent = false;
        try
        {
            while (packet.Length > 0)
            {
                packet = packet[await _socket!.SendAsync(packet, cancellationToken)..]; // Connected above.
            }

            isSent = true;
        }
        catch (SocketException broken)
        {
            throw new IOException($"write {address}: {SocketErrors.Describe(broken)}", broken);
        }
        finally
        {
            if (!isSent)
            {
                _socket?.Dispose();
                _socket = null;
            }
        }
    }

    public void Dispose() => _socket?.Dispose();

    private Task<Socket> DialAsync(CancellationToken cancellationToken)
    {
        if (address.StartsWith(UnixPrefix, StringComparison.Ordinal))
        {
            var path = new UnixDomainSocketEndPoint(address[UnixPrefix.Length..]);
            return Dialer.Datagrams.ConnectAsync(path, cancellationToken);
        }

        // Datagrams go to the first address even if no server is there, and most statsd servers listen only on IPv4.
        var dialer = usesTcp ? Dialer.Streams : Dialer.Datagrams with { PreferredFamily = AddressFamily.InterNetwork };
        var (host, port) = Parse(address);
        return dialer.ConnectAsync(host.Length > 0 ? host : "127.0.0.1", port, cancellationToken);
    }

    private static (string Host, int Port) Parse(string text) =>
        !IPText.TryParseHost(text, out _)
        && HostPort.Split(text) is var (host, digits)
        && ushort.TryParse(digits, CultureInfo.InvariantCulture, out var port)
            ? (host, port)
            : (text, PortDefault);
}
