using System.Net.Sockets;

namespace Praetor.Sockets;

/// <summary>
/// The settings of TCP keep-alive (RFC 1122, section 4.2.3.6). Its probes detect a peer that has vanished, and prevent
/// firewalls from forgetting a quiet connection.
/// </summary>
public sealed record KeepAlive
{
    // Linux accepts no larger values.
    private const int SecondsMax = 32767;
    private const int ProbesMax = 127;

    /// <summary>Go's defaults, which close a connection 150 seconds after its peer has vanished.</summary>
    public static KeepAlive Default { get; } = new();

    /// <summary>How long a connection is quiet before the first probe, in whole seconds.</summary>
    public TimeSpan Idle { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>The time between probes that get no response, in whole seconds.</summary>
    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>How many probes without a response close the connection.</summary>
    public uint Probes { get; init; } = 9;

    /// <summary>Applies the settings to a TCP socket. A listening socket passes them to its connections.</summary>
    public void Enable(Socket socket)
    {
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        Set(SocketOptionName.TcpKeepAliveTime, Idle.TotalSeconds, SecondsMax);
        Set(SocketOptionName.TcpKeepAliveInterval, Interval.TotalSeconds, SecondsMax);
        Set(SocketOptionName.TcpKeepAliveRetryCount, Probes, ProbesMax);

        void Set(SocketOptionName option, double value, int valueMax) =>
            socket.SetSocketOption(SocketOptionLevel.Tcp, option, (int)Math.Clamp(value, 1, valueMax));
    }
}
