using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Sockets;

namespace Praetor.Rpc.Port;

/// <summary>
/// Serves one connection, and completes when the connection is finished. The client of a Unix socket has the loopback
/// address.
/// </summary>
public delegate Task ServeConnection(NetworkStream connection, IPAddress client, CancellationToken stopping);

/// <summary>
/// Accepts a port's connections, limits them per client address, and catches the exceptions of each connection.
/// </summary>
/// <param name="addresses">IP addresses with the port, or Unix sockets.</param>
/// <param name="protocol">Names the port in the log: <c>RPC</c> or <c>gRPC</c>.</param>
/// <param name="descriptors">Refuses connections before the process runs out of file descriptors.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">For connections that are refused or fail.</param>
public sealed partial class PortListener(
    IReadOnlyList<EndPoint> addresses,
    string protocol,
    DescriptorLimit? descriptors,
    TimeProvider time,
    ILogger logger
) : IDisposable
{
    // The pause after a failed accept, which usually means that the file descriptors are exhausted.
    private static readonly TimeSpan AcceptPause = TimeSpan.FromMilliseconds(50);

    private readonly List<Socket> _sockets = [];
    private readonly ClientCounts<IPAddress> _connections = new();
    private readonly RateLimitedLog _tooMany = new(time, TimeSpan.FromSeconds(10));

    // Any host can make a connection fail, so the log is rate limited. The burst is enough to show every agent of a
    // small cluster with wrong certificates.
    private readonly RateLimitedLog _failures = new(time, TimeSpan.FromMinutes(1), burst: 60);

    /// <summary>
    /// How many connections a client address may have at once; 0 is no limit. May change at any time.
    /// </summary>
    public int ConnectionsPerClientMax { get; set; }

    /// <summary>Binds the addresses; connections wait until <see cref="RunAsync"/>.</summary>
    /// <exception cref="IOException">An address is in use, or does not belong to this host.</exception>
    public void Bind()
    {
        foreach (var address in addresses)
        {
            try
            {
                _sockets.Add(ListenSockets.Bind(address, SocketType.Stream));
                _sockets[^1].Listen(512);
            }
            catch (SocketException rejected)
            {
                var network = address is IPEndPoint ? "tcp" : "unix";
                throw new IOException(
                    $"Failed to start {protocol} layer: listen {network} {address}: {rejected.Message}",
                    rejected
                );
            }
        }
    }

    /// <summary>Accepts connections until shutdown, and then waits for the open connections to close.</summary>
    public Task RunAsync(ServeConnection serve, CancellationToken stopping) =>
        Task.WhenAll(_sockets.Select(socket => AcceptAllAsync(socket, serve, stopping)));

    public void Dispose() => _sockets.ForEach(static socket => socket.Dispose());

    private async Task AcceptAllAsync(Socket listener, ServeConnection serve, CancellationToken stopping)
    {
        var open = new List<Task>();
        try
        {
            while (true)
            {
                var connection = await AcceptAsync(listener, stopping);
                open.RemoveAll(static ended => ended.IsCompleted);
                open.Add(ServeAsync(connection, serve, stopping));
            }
        }
        finally
        {
            await Task.WhenAll(open);
        }
    }

    private async Task<Socket> AcceptAsync(Socket listener, CancellationToken stopping)
    {
        while (true)
        {
            try
            {
                var connection = await listener.AcceptAsync(stopping);
                if (descriptors?.Allows(connection.Handle) != false)
                {
                    return connection;
                }

                connection.Dispose();
            }
            catch (SocketException failure)
            {
                LogNotAccepted(logger, protocol, failure.Message);
                await Task.Delay(AcceptPause, time, stopping);
            }
        }
    }

    private async Task ServeAsync(Socket socket, ServeConnection serve, CancellationToken stopping)
    {
        var isLocal = socket.AddressFamily == AddressFamily.Unix;
        var client = isLocal ? IPAddress.Loopback : (socket.RemoteEndPoint as IPEndPoint)?.Address;
        client = client?.Unmap();
        if (client is null || !_connections.TryEnter(client, ConnectionsPerClientMax))
        {
            if (client is not null && _tooMany.IsDue(out var suppressed))
            {
                LogTooMany(logger, protocol, $"{NameCase.Lower(protocol)}_max_conns_per_client", client, suppressed);
            }

            socket.Dispose();
            return;
        }

        try
        {
            await using var stream = new NetworkStream(socket, ownsSocket: true);
            if (!isLocal)
            {
                socket.NoDelay = true;
                KeepAlive.Default.Enable(socket);
            }

            await serve(stream, client, stopping);
        }
        catch (OperationCanceledException)
        {
            // Stopping, or the client took too long for its handshake.
        }
        catch (Exception broken) when (broken is IOException or WireFormatException or SocketException)
        {
            if (_failures.IsDue(out var suppressed))
            {
                LogConnectionFailed(logger, protocol, client, broken.Message, suppressed);
            }
        }
        catch (Exception fault)
        {
            // Catch everything here, so that no peer can terminate the agent.
            LogConnectionFaulted(logger, protocol, client, fault);
        }
        finally
        {
            socket.Dispose();
            _connections.Leave(client);
        }
    }

    [LoggerMessage(LogLevel.Error, "failed to accept {Protocol} conn: error={Error}")]
    private static partial void LogNotAccepted(ILogger logger, string protocol, string error);

    [LoggerMessage(
        LogLevel.Warning,
        "{Protocol} connection failed: from={Client} error={Error} suppressed={Suppressed}"
    )]
    private static partial void LogConnectionFailed(
        ILogger logger,
        string protocol,
        IPAddress client,
        string error,
        long suppressed
    );

    [LoggerMessage(
        LogLevel.Error,
        "Unexpected exception on a connection for {Protocol}; this is a bug, please report it: from={Client}"
    )]
    private static partial void LogConnectionFaulted(
        ILogger logger,
        string protocol,
        IPAddress client,
        Exception fault
    );

    [LoggerMessage(
        LogLevel.Warning,
        "rejecting {Protocol} conn because {Limit} exceeded: from={Client} rejected_since_last_line={Suppressed}"
    )]
    private static partial void LogTooMany(
        ILogger logger,
        string protocol,
        string limit,
        IPAddress client,
        long suppressed
    );
}
