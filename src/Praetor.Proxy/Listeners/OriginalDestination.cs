using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Praetor.Foundation.Network;

namespace Praetor.Proxy.Listeners;

/// <summary>
/// Asks Linux's connection tracking where a connection was going before a rule redirected it to the proxy.
/// </summary>
internal static class OriginalDestination
{
    // SOL_IP and SOL_IPV6; SO_ORIGINAL_DST and IP6T_SO_ORIGINAL_DST.
    private const int LevelV4 = 0;
    private const int LevelV6 = 41;
    private const int Option = 80;

    /// <summary>Null if the connection was not redirected.</summary>
    public static IPEndPoint? Read(Socket socket)
    {
        if (!OperatingSystem.IsLinux() || socket.LocalEndPoint is not IPEndPoint reported)
        {
            return null;
        }

        // The kernel tracks an IPv4 connection as IPv4 even if a dual-stack socket has accepted it.
        var local = reported.Unmap();

        // A sockaddr_in or a sockaddr_in6.
        Span<byte> address = stackalloc byte[28];
        var isV4 = local.AddressFamily == AddressFamily.InterNetwork;
        try
        {
            socket.GetRawSocketOption(isV4 ? LevelV4 : LevelV6, Option, address);
        }
        catch (SocketException)
        {
            // The connection is not tracked.
            return null;
        }

        var original = new IPEndPoint(
            new IPAddress(isV4 ? address[4..8] : address[8..24]),
            BinaryPrimitives.ReadUInt16BigEndian(address[2..])
        );
        return original.Equals(local) ? null : original;
    }
}
