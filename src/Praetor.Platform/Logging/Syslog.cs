using System.Globalization;
using System.Net.Sockets;
using System.Text;
using Microsoft.Extensions.Logging;

namespace Praetor.Platform.Logging;

/// <summary>How important a message is, in the numbers of RFC 5424, section 6.2.1.</summary>
public enum SyslogSeverity
{
    Error = 3,
    Warning = 4,
    Notice = 5,
    Informational = 6,
    Debug = 7,
}

/// <summary>
/// Sends messages to the local syslog daemon in the RFC 3164 format, which all daemons accept. It never blocks, so a
/// message is lost if the daemon has no room. Not thread-safe.
/// </summary>
/// <param name="facility">The number of the facility, see <see cref="Foundation.Logging.SyslogFacility"/>.</param>
/// <param name="time">The clock of the messages.</param>
/// <param name="socketPath">The daemon's socket; null for the system's usual one.</param>
public sealed class Syslog(int facility, TimeProvider time, string? socketPath = null) : IDisposable
{
    // RFC 3164 allows 1,024 bytes, but current daemons accept at least this much. The kernel rejects much larger
    // datagrams.
    private const int LengthMax = 8192;

    private static readonly string DefaultSocket = OperatingSystem.IsMacOS() ? "/var/run/syslog" : "/dev/log";

    private Socket? _socket;

    /// <summary>The name by which rules of syslog daemons know the program.</summary>
    public string Tag { get; init; } = "consul";

    /// <summary>
    /// Maps a log level as Consul and consul-template do. Debug and information are one step higher in syslog, where
    /// few rules keep debug messages.
    /// </summary>
    public static SyslogSeverity ToSeverity(LogLevel level) =>
        level switch
        {
            LogLevel.Trace => SyslogSeverity.Debug,
            LogLevel.Debug => SyslogSeverity.Informational,
            LogLevel.Information => SyslogSeverity.Notice,
            LogLevel.Warning => SyslogSeverity.Warning,
            _ => SyslogSeverity.Error,
        };

    /// <summary>Sends one line to the local syslog daemon.</summary>
    /// <exception cref="SocketException">
    /// The daemon does not run or has no room. The next message tries again.
    /// </exception>
    public void Send(SyslogSeverity severity, string line)
    {
        var now = time.GetLocalNow();
        var header = string.Create(
            CultureInfo.InvariantCulture,
            $"<{facility * 8 + (int)severity}>{now:MMM} {now.Day, 2} {now:HH:mm:ss} {Tag}[{Environment.ProcessId}]: "
        );
        var message = Encoding.UTF8.GetBytes(header + line.TrimEnd('\n'));
        var limited = message.AsSpan(0, Math.Min(message.Length, LengthMax));
        var wasConnected = _socket is not null;
        try
        {
            Transmit(limited);
        }
        catch (SocketException failure) when (wasConnected && failure.SocketErrorCode != SocketError.WouldBlock)
        {
            // Only this failure has revealed that the old connection is dead.
            Transmit(limited);
        }
    }

    public void Dispose() => _socket?.Dispose();

    private void Transmit(ReadOnlySpan<byte> message)
    {
        try
        {
            _socket ??= Connect(SocketType.Dgram);
            ReadOnlySpan<byte> framed = _socket.SocketType == SocketType.Stream ? [.. message, (byte)'\n'] : message;
            if (_socket.Send(framed) < framed.Length)
            {
                // On this connection, the next message would continue the incomplete line.
                throw new SocketException((int)SocketError.NoBufferSpaceAvailable);
            }
        }
        catch (SocketException failure) when (failure.SocketErrorCode != SocketError.WouldBlock)
        {
            // The daemon was restarted: its new socket needs a new connection.
            _socket?.Dispose();
            _socket = null;
            throw;
        }
    }

    private Socket Connect(SocketType type)
    {
        var socket = new Socket(AddressFamily.Unix, type, ProtocolType.Unspecified) { Blocking = false };
        try
        {
#pragma warning disable RS0030 // A Unix socket needs no lookup, and this call does not block.
            socket.Connect(new UnixDomainSocketEndPoint(socketPath ?? DefaultSocket));
#pragma warning restore RS0030
            return socket;
        }
        catch (SocketException failure)
            when (type == SocketType.Dgram && failure.SocketErrorCode == SocketError.ProtocolType)
        {
            // Some daemons listen on a stream socket.
            socket.Dispose();
            return Connect(SocketType.Stream);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
