using System.Net.Sockets;

namespace Praetor.Rpc.Port;

/// <summary>
/// Has the kernel close a connection whose peer has vanished without closing it. Connections for single calls and
/// snapshots have no pings of their own, and would count against <c>limits.rpc_max_conns_per_client</c> for ever.
/// </summary>
internal static class KeepAlive
{
    // Go's default, and so Consul's. Linux closes the connection after nine probes without an answer.
    private const int IntervalSeconds = 15;

    public static void Enable(Socket socket)
    {
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, IntervalSeconds);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, IntervalSeconds);
    }
}
