using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Praetor.Model.Membership;
using Praetor.Rpc.Port;

namespace Praetor.Rpc.Pool;

/// <summary>Opens connections to the port of servers.</summary>
/// <param name="tls">How TLS is used at the moment.</param>
/// <param name="time">For timeouts.</param>
/// <param name="source">The agent's <c>bind_addr</c>, from which its connections come; null or a wildcard leaves the choice to the kernel.</param>
public sealed class ServerDialer(Func<PortTls> tls, TimeProvider time, IPAddress? source = null)
{
    // Linux's IP_BIND_ADDRESS_NO_PORT.
    private const int BindAddressNoPort = 24;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>Connects and says what the connection is for. The caller owns the stream.</summary>
    /// <remarks>
    /// TLS is used if the configuration demands it, or if both sides can: the server says so in its tag <c>use_tls</c>. So a cluster can
    /// change to TLS one agent at a time.
    /// </remarks>
    /// <param name="server">The server.</param>
    /// <param name="kind">What for.</param>
    /// <param name="cancellationToken">Ends the attempt.</param>
    /// <exception cref="IOException">The server cannot be reached, or the handshake failed.</exception>
    public async ValueTask<Stream> DialAsync(
        ServerAddress server,
        ConnectionKind kind,
        CancellationToken cancellationToken
    )
    {
        var current = tls();
        var connect = current.IsRequiredOutgoing || server.UsesTls ? current.Connect : null;
        if (current.IsRequiredOutgoing && connect is null)
        {
            throw new IOException(
                $"dial tcp {server.Address}: verify_outgoing is set, and the connection would have no TLS"
            );
        }

        using var slow = new CancellationTokenSource(Timeout, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(slow.Token, cancellationToken);
        try
        {
            return await ConnectAsync(server, kind, connect, ended.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new IOException($"dial tcp {server.Address}: i/o timeout");
        }
        catch (SocketException refused)
        {
            throw new IOException($"dial tcp {server.Address}: {refused.Message}", refused);
        }
    }

    private async ValueTask<Stream> ConnectAsync(
        ServerAddress server,
        ConnectionKind kind,
        Func<Stream, string, CancellationToken, ValueTask<SslStream>>? secure,
        CancellationToken cancellationToken
    )
    {
        if (!IPEndPoint.TryParse(server.Address, out var endPoint))
        {
            throw new IOException($"dial tcp {server.Address}: invalid address");
        }

        var socket = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        Stream? stream = null;
        try
        {
            KeepAlive.Enable(socket);
            BindToSource(socket);
            await socket.ConnectAsync(endPoint, cancellationToken);
            stream = new NetworkStream(socket, ownsSocket: true);
            if (secure is not null && kind != ConnectionKind.TlsInsecure)
            {
                await stream.WriteAsync(new[] { (byte)ConnectionKind.Tls }, cancellationToken);
                stream = await secure(stream, server.Datacenter, cancellationToken);
            }

            await stream.WriteAsync(new[] { (byte)kind }, cancellationToken);
            return kind != ConnectionKind.TlsInsecure ? stream
                : secure is null ? throw new IOException("a first certificate is asked for only with TLS")
                : await secure(stream, server.Datacenter, cancellationToken);
        }
        catch
        {
            socket.Dispose();
            if (stream is not null)
            {
                await stream.DisposeAsync();
            }

            throw;
        }
    }

    /// <summary>On a machine with several addresses, firewalls often allow only the one that the agent was given.</summary>
    private void BindToSource(Socket socket)
    {
        if (
            source?.AddressFamily != socket.AddressFamily
            || source.Equals(IPAddress.Any)
            || source.Equals(IPAddress.IPv6Any)
        )
        {
            return;
        }

        if (OperatingSystem.IsLinux())
        {
            // The port is then chosen when the socket connects, and connections to different servers can share one.
            socket.SetRawSocketOption((int)SocketOptionLevel.IP, BindAddressNoPort, BitConverter.GetBytes(1));
        }

        socket.Bind(new IPEndPoint(source, 0));
    }
}
