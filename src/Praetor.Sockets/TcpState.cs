using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Praetor.Sockets;

/// <summary>Reads what the kernel knows about a TCP connection.</summary>
public static class TcpState
{
    // TCP_INFO, and the offset of tcpi_last_ack_recv in struct tcp_info. See tcp(7) and linux/tcp.h.
    private const int Info = 11;
    private const int LastAckOffset = 56;

    /// <summary>
    /// Returns the time since the peer's host has last acknowledged data, which it also does for a process that has
    /// paused. Returns null if the socket is closed, or if the operating system is not Linux.
    /// </summary>
    public static TimeSpan? ReadAckAge(Socket socket)
    {
        if (!OperatingSystem.IsLinux())
        {
            return null;
        }

        try
        {
            Span<byte> info = stackalloc byte[LastAckOffset + sizeof(uint)];
            socket.GetRawSocketOption((int)SocketOptionLevel.Tcp, Info, info);
            return TimeSpan.FromMilliseconds(MemoryMarshal.Read<uint>(info[LastAckOffset..]));
        }
        catch (Exception closed) when (closed is ObjectDisposedException or SocketException)
        {
            return null;
        }
    }
}
