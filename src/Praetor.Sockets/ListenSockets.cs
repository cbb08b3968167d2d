using System.Net;
using System.Net.Sockets;
using Praetor.Files;
using Praetor.Foundation.Network;

namespace Praetor.Sockets;

/// <summary>
/// Binds the sockets of listeners. As in Go, both <c>0.0.0.0</c> and <c>::</c> accept IPv4 and IPv6, or only IPv4 on a
/// host without IPv6. Such a socket reports IPv4 addresses as IPv4-mapped (see <see cref="AddressClasses"/>).
/// </summary>
public static class ListenSockets
{
    /// <summary>Creates and binds a socket. The caller starts listening.</summary>
    /// <param name="prepare">Sets the options that must be set before the socket is bound.</param>
    /// <param name="isDualStack">If false, a wildcard address accepts only its own address family.</param>
    /// <exception cref="SocketException">The address is in use, or does not belong to this host.</exception>
    public static Socket Bind(
        EndPoint address,
        SocketType type,
        Action<Socket>? prepare = null,
        bool isDualStack = true
    )
    {
        var local = isDualStack && address is IPEndPoint ip ? Widen(ip) : address;
        var protocol = (local, type) switch
        {
            // .NET sets SO_REUSEADDR only if TCP is named. Without it, connections in TIME_WAIT block a restart.
            (IPEndPoint, SocketType.Stream) => ProtocolType.Tcp,
            (IPEndPoint, SocketType.Dgram) => ProtocolType.Udp,
            _ => ProtocolType.Unspecified,
        };
        var socket = new Socket(local.AddressFamily, type, protocol);
        try
        {
            if (local.AddressFamily == AddressFamily.InterNetworkV6)
            {
                socket.DualMode = isDualStack;
            }

            prepare?.Invoke(socket);
            socket.Bind(local);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Returns the address that <see cref="Bind"/> uses. Give this address to Kestrel, which binds itself.</summary>
    public static IPEndPoint Widen(IPEndPoint address) =>
        address.Address.IsUnspecified()
            ? new IPEndPoint(Socket.OSSupportsIPv6 ? IPAddress.IPv6Any : IPAddress.Any, address.Port)
            : address.Unmap();

    /// <summary>Returns the address for a listener on a Unix socket.</summary>
    /// <exception cref="IOException">The path is empty, is too long or cannot be resolved.</exception>
    public static UnixDomainSocketEndPoint CreateUnixAddress(string path)
    {
        try
        {
            // .NET deletes the file when the socket is closed, and must not misread ".." then.
            return new UnixDomainSocketEndPoint(HostPath.ResolveParents(path));
        }
        catch (ArgumentException invalid)
        {
            throw new IOException(
                $"listen unix {path}: bind: invalid argument. The path of a socket must have 1 to about 100 bytes",
                invalid
            );
        }
    }

    /// <summary>Deletes the socket file that a killed agent has left behind, which would make the bind fail.</summary>
    /// <exception cref="IOException">The file cannot be deleted, or its directory cannot be searched.</exception>
    public static void DeleteFile(string path)
    {
        try
        {
            File.Delete(HostPath.ResolveParents(path));
        }
        catch (UnauthorizedAccessException denied)
        {
            throw new IOException($"listen unix {path}: bind: permission denied", denied);
        }
    }
}
