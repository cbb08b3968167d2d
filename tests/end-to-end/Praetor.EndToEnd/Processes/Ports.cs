using System.Net;
using System.Net.Sockets;

namespace Praetor.EndToEnd.Processes;

/// <summary>
/// Ports of the loopback for the programs of these tests. They are below those that the system gives to outgoing
/// connections: one of another test could take a port between the moment when it was found free and the start of the
/// program.
/// </summary>
internal static class Ports
{
    // For the same reason they are below those of tests/recordings/golden/record.py, which runs beside these tests, and
    // the default ports of proxies.
    private const int First = 10_000;
    private const int Last = 15_000;

    // Another run on the same host begins elsewhere.
    private static int Given = First + Environment.ProcessId * 97 % (Last - First);

    /// <summary>A port that is free for TCP and UDP, and that no other test has been given.</summary>
    public static int Free()
    {
        while (true)
        {
            var port = First + (Interlocked.Increment(ref Given) - First) % (Last - First);
            if (CanBind(port, SocketType.Stream, ProtocolType.Tcp) && CanBind(port, SocketType.Dgram, ProtocolType.Udp))
            {
                return port;
            }
        }
    }

    private static bool CanBind(int port, SocketType type, ProtocolType protocol)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, type, protocol);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return true;
        }
        catch (SocketException taken) when (taken.SocketErrorCode == SocketError.AddressAlreadyInUse)
        {
            return false;
        }
    }
}
