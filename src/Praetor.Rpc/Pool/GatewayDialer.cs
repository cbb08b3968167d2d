using System.Net;
using System.Net.Sockets;
using Praetor.Foundation.Loops;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Rpc.Port;
using Praetor.Sockets;

namespace Praetor.Rpc.Pool;

/// <summary>
/// Opens connections to the servers of other datacenters through mesh gateways. Such a connection begins with a TLS
/// handshake between the two servers. The gateways route the connection by its server name (SNI), and the remote server
/// learns the kind of connection from <see cref="ApplicationProtocols"/>.
/// </summary>
/// <param name="datacenter">This server's datacenter.</param>
/// <param name="gatewaysTo">The gateways to try for a datacenter, in order.</param>
/// <param name="tls">Returns the current TLS settings.</param>
/// <param name="source">The agent's <c>bind_addr</c>.</param>
/// <param name="time">The clock for timeouts.</param>
public sealed class GatewayDialer(
    string datacenter,
    Func<string, IReadOnlyList<DnsEndPoint>> gatewaysTo,
    Func<PortTls> tls,
    IPAddress? source,
    TimeProvider time
)
{
    // Linux's TCP_USER_TIMEOUT.
    private const int UserTimeout = 18;

    // Gossip packets get no response on their own connection, and keep-alive probes wait behind unacknowledged data.
    // Without this limit, a server would keep sending packets for 15 minutes to a gateway whose host is gone.
    private const int UnacknowledgedMillisecondsMax = 10_000;

    // The timeout applies to each gateway. Two connections and a handshake between continents take about a second.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private readonly Dialer _dialer = Dialer.Streams with { Source = source, PreferredFamily = source?.AddressFamily };

    /// <summary>
    /// Whether the servers of a datacenter are reached through gateways. An empty name means this server's datacenter.
    /// </summary>
    public bool LeadsTo(string name) => name.Length > 0 && name != datacenter;

    /// <summary>Connects through the first gateway that reaches the server. The caller owns the stream.</summary>
    /// <param name="server">
    /// Only the server's name and datacenter are used, not its address. The name <c>*</c> means any server of the
    /// datacenter.
    /// </param>
    /// <param name="kind">The protocol that the connection will carry.</param>
    /// <param name="cancellationToken">Cancels the attempt.</param>
    /// <exception cref="IOException">No gateway reaches the server, or the handshake failed.</exception>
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
        var secure =
            tls().ConnectNative
            ?? throw new IOException(
                "cannot dial through a mesh gateway without ca_file, cert_file and key_file for internal RPC"
            );
        var faults = new List<string>();
        foreach (var gateway in gatewaysTo(server.Datacenter))
        {
            using var deadline = new ResettableTimeout(Timeout, time, cancellationToken);
            NetworkStream? connection = null;
            try
            {
                connection = new NetworkStream(await _dialer.ConnectAsync(gateway, deadline.Token), ownsSocket: true);
                LimitLoss(connection.Socket, kind);
                var socket = connection.Socket;
                return (await secure(connection, server, ApplicationProtocols.GetName(kind), deadline.Token), socket);
            }
            // The names of servers and gateways come from gossip and the catalog, and .NET rejects some names with an
            // ArgumentException.
            catch (Exception failure)
                when (failure is IOException or SocketException or OperationCanceledException or ArgumentException)
            {
                await (connection?.DisposeAsync() ?? default);
                cancellationToken.ThrowIfCancellationRequested();
                faults.Add(
                    $"dial through the mesh gateway {gateway.Host}:{gateway.Port}: {(deadline.IsOver ? "i/o timeout" : failure.Message)}"
                );
            }
        }

        throw new IOException(
            faults.Count > 0
                ? string.Join("; ", faults)
                : $"{WellKnownErrors.DatacenterUnreachable}: no healthy mesh gateway with -expose-servers is known"
        );
    }

    private static void LimitLoss(Socket socket, ConnectionKind kind)
    {
        if (kind == ConnectionKind.GossipPackets && OperatingSystem.IsLinux())
        {
            socket.SetRawSocketOption(
                (int)SocketOptionLevel.Tcp,
                UserTimeout,
                BitConverter.GetBytes(UnacknowledgedMillisecondsMax)
            );
        }
    }
}
