using System.Net;
using System.Net.Sockets;

namespace Praetor.Floor;

/// <summary>
/// Responds to each datagram with the same bytes under the ID of the query: what a DNS server cannot do without. One
/// socket and one blocking thread a core, as the agent has.
/// </summary>
internal static class DatagramFloor
{
    public static void Start(int port, Func<byte[]> response)
    {
        for (var i = 0; i < Environment.ProcessorCount; i++)
        {
            new Thread(() => Serve(port, response)) { IsBackground = true, Name = "udp floor" }.Start();
        }
    }

    private static void Serve(int port, Func<byte[]> response)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        socket.SetRawSocketOption(1, 15, BitConverter.GetBytes(1)); // SOL_SOCKET, SO_REUSEPORT
        socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
        var packet = new byte[65535];
        var client = new SocketAddress(AddressFamily.InterNetwork);
        while (true)
        {
            socket.ReceiveFrom(packet, SocketFlags.None, client);
            var bytes = response();
            bytes.AsSpan(2).CopyTo(packet.AsSpan(2));
            socket.SendTo(packet.AsSpan(0, bytes.Length), SocketFlags.None, client);
        }
    }
}
