using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Praetor.Foundation.Network;
using Praetor.Model.Membership;
using Praetor.Rpc.Port;
using Praetor.Sockets;

namespace Praetor.Rpc.Pool;

/// <summary>Opens connections to the port of servers.</summary>
/// <param name="tls">How TLS is used at the moment.</param>
/// <param name="time">For timeouts.</param>
/// <param name="source">
/// The agent's <c>bind_addr</c>, from which its connections come; null or a wildcard leaves the choice to the kernel.
/// </param>
public sealed class ServerDialer(Func<PortTls> tls, TimeProvider time, IPAddress? source = null)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private readonly Dialer _dialer = Dialer.Streams with { Source = source };

    /// <summary>
    /// Dials the servers of other datacenters. If null, they are dialed directly. Set it before the first call.
    /// </summary>
    public GatewayDialer? Gateways { get; set; }

    /// <summary>Connects and announces the kind of connection. The caller owns the stream.</summary>
    /// <remarks>
    /// TLS is used if the configuration requires it, or if both sides support it, which a server announces in its
    /// <c>use_tls</c> tag. A cluster can therefore enable TLS one agent at a time.
    /// </remarks>
    /// <param name="server">The server.</param>
    /// <param name="kind">The protocol that the connection will carry.</param>
    /// <param name="cancellationToken">Ends the attempt.</param>
    /// <exception cref="IOException">The server cannot be reached, or the handshake failed.</exception>
    public async ValueTask<Stream> DialAsync(
        ServerAddress server,
        ConnectionKind kind,
        CancellationToken cancellationToken
    ) => (await OpenAsync(server, kind, cancellationToken)).Stream;

    /// <summary>Works like <see cref="DialAsync"/>, and also returns the socket, which the stream owns.</summary>
    internal async ValueTask<(Stream Stream, Socket Socket)> OpenAsync(
        ServerAddress server,
        ConnectionKind kind,
        CancellationToken cancellationToken
    )
    {
        if (Gateways is { } gateways && gateways.LeadsTo(server.Datacenter))
        {
            return await gateways.OpenAsync(server, kind, cancellationToken);
        }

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
        catch (SocketException failure)
        {
            throw new IOException($"dial tcp {server.Address}: {failure.Message}", failure);
        }
    }

    private async ValueTask<(Stream, Socket)> ConnectAsync(
        ServerAddress server,
        ConnectionKind kind,
        Func<Stream, string, CancellationToken, ValueTask<SslStream>>? secure,
        CancellationToken cancellationToken
    )
    {
        if (!IPText.TryParseEndPoint(server.Address, out var endPoint))
        {
            throw new IOException($"dial tcp {server.Address}: invalid address");
        }

        var connection = new NetworkStream(await _dialer.ConnectAsync(endPoint, cancellationToken), ownsSocket: true);
        Stream stream = connection;
        try
        {
            if (secure is not null && kind != ConnectionKind.TlsInsecure)
            {
                await stream.WriteAsync(new[] { (byte)ConnectionKind.Tls }, cancellationToken);
                stream = await secure(stream, server.Datacenter, cancellationToken);
            }

            await stream.WriteAsync(new[] { (byte)kind }, cancellationToken);
            if (kind == ConnectionKind.Raft)
            {
                InlineCompletions.Enable(connection.Socket);
            }

            if (kind == ConnectionKind.TlsInsecure)
            {
                stream = secure is null
                    ? throw new IOException("requesting the agent's first certificate requires TLS")
                    : await secure(stream, server.Datacenter, cancellationToken);
            }

            return (stream, connection.Socket);
        }
        catch
        {
            await stream.DisposeAsync();
            throw;
        }
    }
}
