using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Praetor.Sockets;

namespace Praetor.Proxy.Listeners;

/// <summary>
/// Tells other processes that a certain proxy listens on an address, so that only its successor shares that address.
/// Linux only.
/// </summary>
/// <remarks>
/// A claim is a listening Unix socket with an abstract name (see unix(7)). Like a port, it belongs to a network
/// namespace and ends with its process. Its type is SOCK_SEQPACKET, because a registration can make a proxy bind a
/// stream socket of any name. Claims of other users are ignored.
/// </remarks>
internal static class PortClaim
{
    // A name can be bound only once, so each process takes the first free slot. An upgrade needs two.
    private const int Slots = 4;

    private const int SolSocket = 1;
    private const int SoPeerCred = 17;

    /// <summary>
    /// Claims an address that the proxy has bound, until the result is disposed. Null if no claim is possible.
    /// </summary>
    public static Socket? Take(string proxy, EndPoint address)
    {
        foreach (var name in ListNames(proxy, address))
        {
            Socket? claim = null;
            try
            {
                claim = ListenSockets.Bind(name, SocketType.Seqpacket);
                claim.Listen();
                return claim;
            }
            catch (SocketException)
            {
                // Another process of this proxy has the slot.
                claim?.Dispose();
            }
        }

        return null;
    }

    /// <summary>Whether a process of this user claims the address for this proxy.</summary>
    public static bool Exists(string proxy, EndPoint address) => ListNames(proxy, address).Any(IsHeldByThisUser);

    private static bool IsHeldByThisUser(UnixDomainSocketEndPoint name)
    {
        using var probe = new Socket(AddressFamily.Unix, SocketType.Seqpacket, ProtocolType.Unspecified);
        probe.Blocking = false;
        try
        {
#pragma warning disable RS0030 // A Unix socket needs no lookup, and this call does not block.
            probe.Connect(name);
#pragma warning restore RS0030
            return ReadPeerUser(probe) == OwnUser();
        }
        catch (SocketException)
        {
            // The slot is free.
            return false;
        }
    }

    /// <summary>The peer of a listening socket is its own process.</summary>
    private static uint OwnUser()
    {
        using var own = ListenSockets.Bind(
            new UnixDomainSocketEndPoint($"\0praetor-proxy/{Guid.NewGuid()}"),
            SocketType.Seqpacket
        );
        own.Listen();
        return ReadPeerUser(own);
    }

    private static uint ReadPeerUser(Socket socket)
    {
        // struct ucred has the process ID, the user ID and the group ID.
        Span<uint> credentials = stackalloc uint[3];
        socket.GetRawSocketOption(SolSocket, SoPeerCred, MemoryMarshal.AsBytes(credentials));
        return credentials[1];
    }

    private static IEnumerable<UnixDomainSocketEndPoint> ListNames(string proxy, EndPoint address)
    {
        var hash = Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes($"{proxy.Length} {proxy} {address}"))
        );
        return Enumerable
            .Range(0, OperatingSystem.IsLinux() ? Slots : 0)
            .Select(slot => new UnixDomainSocketEndPoint($"\0praetor-proxy/{hash}/{slot}"));
    }
}
