using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Praetor.Proxy.Streams;

/// <summary>
/// What the kernel knows about the bytes that were written to a socket. Both values are false for a Unix socket, for a
/// closed socket, and on systems other than Linux.
/// </summary>
/// <param name="WasReset">
/// Whether the peer has reset the connection. A peer does so if it closes its socket before it has read everything.
/// </param>
/// <param name="HasUndeliveredBytes">Whether the peer has yet to acknowledge some bytes.</param>
internal readonly record struct TcpState(bool WasReset, bool HasUndeliveredBytes)
{
    // The option TCP_INFO of tcp(7), and the fields of its struct tcp_info.
    private const int TcpInfo = 11;
    private const byte StateClosed = 7;
    private const int UnacknowledgedSegmentsOffset = 24;
    private const int UnsentBytesOffset = 144;

    public static TcpState Read(Socket socket)
    {
        if (!OperatingSystem.IsLinux() || socket.AddressFamily == AddressFamily.Unix)
        {
            return default;
        }

        Span<byte> state = stackalloc byte[UnsentBytesOffset + sizeof(uint)];
        try
        {
            socket.GetRawSocketOption((int)SocketOptionLevel.Tcp, TcpInfo, state);
        }
        catch (Exception closed) when (closed is SocketException or ObjectDisposedException)
        {
            // Another thread has closed the socket.
            return default;
        }

        var wasReset = state[0] == StateClosed;
        var isPending =
            MemoryMarshal.Read<uint>(state[UnacknowledgedSegmentsOffset..]) > 0
            || MemoryMarshal.Read<uint>(state[UnsentBytesOffset..]) > 0;
        return new TcpState(wasReset, isPending && !wasReset);
    }
}
