using System.Net;
using System.Net.Sockets;
using Praetor.Sockets;

namespace Praetor.Dns.Listeners;

/// <summary>The sockets of one address and port: one TCP socket, and one UDP socket for each listener thread.</summary>
internal sealed class DnsSockets : IDisposable
{
    // SOL_SOCKET and SO_REUSEPORT of Linux, which .NET has no names for: many sockets share a port, and the kernel
    // spreads clients over them. Other systems give all packets to one socket.
    private const int SocketLevel = 1;
    private const int ReusePort = 15;
    private const int ReceiveBufferSize = 1024 * 1024;

    // This many threads can handle more queries than a network delivers.
    private const int ThreadsMax = 16;
    private const int BacklogMax = 512;

    // Enough also on a machine where half of all UDP ports are in use.
    private const int FreePortAttemptsMax = 32;

    private readonly List<Socket> _udp = [];

    private DnsSockets(IPEndPoint address) =>
        Tcp = ListenSockets.Bind(address, SocketType.Stream, KeepAlive.Default.Enable);

    public Socket Tcp { get; }

    public IReadOnlyList<Socket> Udp => _udp;

    /// <summary>The address with the port that was bound.</summary>
    public IPEndPoint Address => (IPEndPoint)Tcp.LocalEndPoint!; // A bound socket has one.

    /// <param name="address">Port 0 selects a port that is free for both TCP and UDP.</param>
    /// <param name="threads">How many UDP sockets are wanted.</param>
    /// <exception cref="SocketException">The address cannot be bound, for example because it is in use.</exception>
    public static DnsSockets Open(IPEndPoint address, int threads)
    {
        for (var attempt = 1; ; attempt++)
        {
            var sockets = new DnsSockets(address);
            try
            {
                sockets.Listen(threads);
                return sockets;
            }
            catch (SocketException failure)
            {
                sockets.Dispose();
                // The kernel chooses a port that is free for TCP, which says nothing about UDP.
                var isBadChoice = address.Port == 0 && failure.SocketErrorCode == SocketError.AddressAlreadyInUse;
                if (!isBadChoice || attempt == FreePortAttemptsMax)
                {
                    throw;
                }
            }
        }
    }

    /// <summary>Closes the UDP sockets, which wakes the threads that block in them.</summary>
    public void CloseUdp() => _udp.ForEach(static socket => socket.Dispose());

    public void Dispose()
    {
        CloseUdp();
        Tcp.Dispose();
    }

    private void Listen(int threads)
    {
        Tcp.Listen(BacklogMax);

        // Bind the first socket before setting SO_REUSEPORT. The bind then fails if another process has the port,
        // instead of sharing the queries with that process.
        var first = AddUdp(prepare: null);
        if (!OperatingSystem.IsLinux())
        {
            return;
        }

        SharePort(first);
        while (_udp.Count < Math.Min(threads, ThreadsMax))
        {
            AddUdp(SharePort);
        }
    }

    private Socket AddUdp(Action<Socket>? prepare)
    {
        var socket = ListenSockets.Bind(Address, SocketType.Dgram, prepare);
        _udp.Add(socket);
        socket.ReceiveBufferSize = ReceiveBufferSize;
        return socket;
    }

    private static void SharePort(Socket socket) =>
        socket.SetRawSocketOption(SocketLevel, ReusePort, BitConverter.GetBytes(1));
}
