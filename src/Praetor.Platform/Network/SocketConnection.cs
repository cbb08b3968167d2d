using System.Net;
using System.Net.Sockets;
using Praetor.Foundation.Network;
using Praetor.Sockets;

namespace Praetor.Platform.Network;

internal sealed class SocketConnection : ITransportConnection
{
    private readonly Socket _socket;

    private SocketConnection(Socket socket, IPEndPoint remote) => (_socket, RemoteAddress) = (socket, remote);

    public IPEndPoint RemoteAddress { get; }

    /// <summary>
    /// Takes ownership of a socket. If the connection has already been reset, it closes the socket and returns null.
    /// </summary>
    public static SocketConnection? TryTake(Socket socket)
    {
        try
        {
            socket.NoDelay = true;
            if (socket.RemoteEndPoint is IPEndPoint remote)
            {
                return new SocketConnection(socket, remote.Unmap());
            }
        }
        catch (SocketException)
        {
            // The remote address is no longer available after a reset.
        }

        socket.Dispose();
        return null;
    }

    public async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        try
        {
            return await _socket.ReceiveAsync(buffer, SocketFlags.None, cancellationToken);
        }
        catch (SocketException failure)
        {
            throw new TransportException($"read tcp {RemoteAddress}: read: {SocketErrors.Describe(failure)}", failure);
        }
    }

    public async ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        try
        {
            while (bytes.Length > 0)
            {
                bytes = bytes[await _socket.SendAsync(bytes, SocketFlags.None, cancellationToken)..];
            }
        }
        catch (SocketException failure)
        {
            throw new TransportException(
                $"write tcp {RemoteAddress}: write: {SocketErrors.Describe(failure)}",
                failure
            );
        }
    }

    public ValueTask DisposeAsync()
    {
        _socket.Dispose();
        return ValueTask.CompletedTask;
    }
}
