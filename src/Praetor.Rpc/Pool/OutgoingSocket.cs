using System.Net;
using System.Net.Sockets;
using Praetor.Rpc.Port;

namespace Praetor.Rpc.Pool;

/// <summary>Opens the TCP connections of an agent to servers and gateways.</summary>
internal static class OutgoingSocket
{
    // Linux's IP_BIND_ADDRESS_NO_PORT.
    private const int BindAddressNoPort = 24;

    /// <exception cref="SocketException">The address cannot be reached.</exception>
    public static async ValueTask<NetworkStream> ConnectAsync(
        IPEndPoint to,
        IPAddress? source,
        CancellationToken cancellationToken
    )
    {
        var socket = new Socket(to.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            KeepAlive.Enable(socket);
            BindToSource(socket, source);
            await socket.ConnectAsync(to, cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>
    /// On a machine with several addresses, firewalls often allow only the one that the agent was given.
    /// </summary>
    private static void BindToSource(Socket socket, IPAddress? source)
    {
        if (
            source?.AddressFamily != socket.AddressFamily
            || source.Equals(IPAddress.Any)
            || source.Equals(IPAddress.IPv6Any)
        )
        {
            return;
        }

        if (OperatingSystem.IsLinux())
        {
            DeferChoiceOfPort(socket);
        }

        socket.Bind(new IPEndPoint(source, 0));
    }

    /// <summary>Lets connect choose the port, so that connections to different servers can share it.</summary>
    private static void DeferChoiceOfPort(Socket socket)
    {
        try
        {
            socket.SetRawSocketOption((int)SocketOptionLevel.IP, BindAddressNoPort, BitConverter.GetBytes(1));
        }
        catch (SocketException failure) when (failure.SocketErrorCode == SocketError.ProtocolOption)
        {
            // Emulators such as qemu-user lack the option. Each connection then uses a port of its own.
        }
    }
}
