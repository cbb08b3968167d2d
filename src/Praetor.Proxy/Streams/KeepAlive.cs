using System.Net.Sockets;
using Envoy.Config.Core.V3;

namespace Praetor.Proxy.Streams;

/// <summary>
/// Turns on TCP keep-alive, which detects a peer that has vanished and keeps the state of NAT gateways alive. An
/// application's own keep-alive probes reach only its proxy.
/// </summary>
internal static class KeepAlive
{
    // The defaults of Go, and so of Consul's own proxy. They detect a vanished peer after 150 s.
    private const uint SecondsDefault = 15;
    private const uint ProbesDefault = 9;

    // Linux takes no larger values.
    private const uint SecondsMax = 32767;
    private const uint ProbesMax = 127;

    /// <param name="settings">The values that a user has configured; null for the defaults.</param>
    public static void Enable(Socket socket, TcpKeepalive? settings)
    {
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        Set(SocketOptionName.TcpKeepAliveTime, settings?.KeepaliveTime, SecondsDefault, SecondsMax);
        Set(SocketOptionName.TcpKeepAliveInterval, settings?.KeepaliveInterval, SecondsDefault, SecondsMax);
        Set(SocketOptionName.TcpKeepAliveRetryCount, settings?.KeepaliveProbes, ProbesDefault, ProbesMax);

        void Set(SocketOptionName option, uint? configured, uint fallback, uint valueMax) =>
            socket.SetSocketOption(
                SocketOptionLevel.Tcp,
                option,
                (int)(configured is > 0 and var value ? Math.Min(value, valueMax) : fallback)
            );
    }
}
