using System.Buffers;
using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Praetor.Dns.Answers;
using Praetor.Dns.Messages;
using Praetor.Foundation.Limits;

namespace Praetor.Dns.Listeners;

/// <summary>
/// Serves DNS over TCP (RFC 7766). The length-prefixed queries of a connection are handled one at a time.
/// </summary>
internal sealed partial class TcpListener(Socket socket, ResponderSource responders, DnsSeams seams)
{
    // A busy connection holds about 200 KiB of buffers, which makes 200 MiB in total. Further connections are closed at
    // once.
    private const int ConnectionsMax = 1024;

    // A busy resolver opens a few dozen connections. This limit keeps one client from using all of them up.
    private const int ConnectionsPerClientMax = 256;

    private const int MessageMax = 65535;
    private const int LengthPrefix = 2;

    // Consul's server gives up on a silent connection after 8 seconds.
    private static readonly TimeSpan IdleMax = TimeSpan.FromSeconds(8);

    // The delay after a failed accept, which usually means that file descriptors have run out.
    private static readonly TimeSpan AcceptPause = TimeSpan.FromMilliseconds(50);

    private readonly TimeProvider _time = seams.Time;
    private readonly ILogger _logger = seams.Loggers.CreateLogger<TcpListener>();
    private readonly ClientCounts<IPAddress> _connections = new(ConnectionsMax);

    /// <summary>Accepts connections until stopping, then waits until the open ones have ended.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var open = new List<Task>();
        try
        {
            while (true)
            {
                var connection = await AcceptAsync(stopping);
                open.RemoveAll(static ended => ended.IsCompleted);
                // A stream socket that was accepted has an IP endpoint.
                var client = ((IPEndPoint)connection.RemoteEndPoint!).Address;
                if (
                    seams.Descriptors?.Allows(connection.Handle) == false
                    || !_connections.TryEnter(client, ConnectionsPerClientMax)
                )
                {
                    connection.Dispose();
                    continue;
                }

                open.Add(ServeAsync(connection, client, stopping));
            }
        }
        finally
        {
            await Task.WhenAll(open);
        }
    }

    private async Task<Socket> AcceptAsync(CancellationToken stopping)
    {
        while (true)
        {
            try
            {
                return await socket.AcceptAsync(stopping);
            }
            catch (SocketException failure)
            {
                LogAcceptFailed(_logger, failure);
                await Task.Delay(AcceptPause, _time, stopping);
            }
        }
    }

    private async Task ServeAsync(Socket connection, IPAddress client, CancellationToken stopping)
    {
        // Yield, so that this connection does not delay the accept loop.
        await Task.Yield();
        try
        {
            using (connection)
            {
                connection.NoDelay = true;
                await RespondToAllAsync(connection, stopping);
            }
        }
        catch (Exception end)
        {
            // A disconnect, timeout, shutdown or error here must not affect other connections.
            LogConnectionEnded(_logger, end);
        }
        finally
        {
            _connections.Leave(client);
        }
    }

    private async Task RespondToAllAsync(Socket connection, CancellationToken stopping)
    {
        Responder? responder = null;
        // A stream socket that was accepted has an endpoint.
        var client = connection.RemoteEndPoint!.Serialize();
        var prefix = new byte[LengthPrefix];
        while (true)
        {
            using var idle = new CancellationTokenSource(IdleMax, _time);
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(idle.Token, stopping);
            if (!await TryReceiveAsync(connection, prefix, ended.Token))
            {
                return;
            }

            // Create the responder late, so that a connection that sends nothing holds no buffers.
            responder = responder is null ? responders.Create() : responders.Renew(responder);
            var length = BinaryPrimitives.ReadUInt16BigEndian(prefix);
            idle.CancelAfter(responder.Timeout);
            if (!await TryRespondOnceAsync(connection, responder, client, length, ended.Token))
            {
                return;
            }
        }
    }

    /// <summary>Handles one message. Returns false if the client has disconnected or the message is ignored.</summary>
    private async ValueTask<bool> TryRespondOnceAsync(
        Socket connection,
        Responder responder,
        SocketAddress client,
        int length,
        CancellationToken cancellationToken
    )
    {
        var packet = ArrayPool<byte>.Shared.Rent(length);
        var response = ArrayPool<byte>.Shared.Rent(LengthPrefix + MessageMax);
        try
        {
            if (!await TryReceiveAsync(connection, packet.AsMemory(0, length), cancellationToken))
            {
                return false;
            }

            var began = responders.Now;
            using var span = QuerySpan.Begin();
            var answered = await responder.RespondAsync(
                packet.AsMemory(0, length),
                Transport.Tcp,
                client,
                response.AsMemory(LengthPrefix),
                cancellationToken
            );
            if (answered == 0)
            {
                return false;
            }

            BinaryPrimitives.WriteUInt16BigEndian(response, (ushort)answered);
            await SendAsync(connection, response.AsMemory(0, LengthPrefix + answered), cancellationToken);
            responders.Answered(responder, began);
            if (span is not null)
            {
                QuerySpan.End(span, packet.AsSpan(0, length), response.AsSpan(LengthPrefix, answered));
            }

            return true;
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(packet);
            ArrayPool<byte>.Shared.Return(response);
        }
    }

    /// <summary>False when the client has closed.</summary>
    private static async ValueTask<bool> TryReceiveAsync(
        Socket connection,
        Memory<byte> buffer,
        CancellationToken cancellationToken
    )
    {
        while (buffer.Length > 0)
        {
            var received = await connection.ReceiveAsync(buffer, SocketFlags.None, cancellationToken);
            if (received == 0)
            {
                return false;
            }

            buffer = buffer[received..];
        }

        return true;
    }

    private static async ValueTask SendAsync(
        Socket connection,
        ReadOnlyMemory<byte> message,
        CancellationToken cancellationToken
    )
    {
        while (message.Length > 0)
        {
            message = message[await connection.SendAsync(message, SocketFlags.None, cancellationToken)..];
        }
    }

    [LoggerMessage(LogLevel.Warning, "A DNS connection could not be accepted")]
    private static partial void LogAcceptFailed(ILogger logger, SocketException failure);

    [LoggerMessage(LogLevel.Trace, "A DNS connection ended")]
    private static partial void LogConnectionEnded(ILogger logger, Exception end);
}
