using System.Net;
using System.Net.Sockets;
using Praetor.Foundation.Network;

namespace Praetor.Sockets;

/// <summary>
/// Opens every outgoing connection of Praetor. It resolves names with <see cref="NameLookups"/>, tries all addresses as
/// in RFC 8305, and enables keep-alive and TCP_NODELAY. The caller sets the timeout, and owns the socket.
/// </summary>
public sealed record Dialer
{
    // Linux's IP_BIND_ADDRESS_NO_PORT.
    private const int BindAddressNoPort = 24;

    private readonly SocketType _type;

    private Dialer(SocketType type) => _type = type;

    /// <summary>Connects over TCP, or to a Unix stream socket.</summary>
    public static Dialer Streams { get; } = new(SocketType.Stream);

    /// <summary>
    /// Connects over UDP, or to a Unix datagram socket. UDP has no handshake, so the first address with a route wins.
    /// </summary>
    public static Dialer Datagrams { get; } = new(SocketType.Dgram);

    /// <summary>
    /// The local address for connections of its family, because firewalls often allow only the agent's
    /// <c>bind_addr</c>. With null or a wildcard, the kernel chooses.
    /// </summary>
    public IPAddress? Source { get; init; }

    /// <summary>The family to try first. With null, the resolver's order decides.</summary>
    public AddressFamily? PreferredFamily { get; init; }

    /// <summary>The keep-alive settings of TCP connections. Null disables the probes.</summary>
    public KeepAlive? KeepAlive { get; init; } = KeepAlive.Default;

    /// <summary>Decides whether a new socket may keep its file descriptor. Null allows all sockets.</summary>
    public Func<nint, bool>? AllowsDescriptor { get; init; }

    /// <summary>Connects to an IP address, a <see cref="DnsEndPoint"/> or a Unix socket.</summary>
    /// <exception cref="SocketException">The name is unknown, or no address accepts the connection.</exception>
    public Task<Socket> ConnectAsync(EndPoint target, CancellationToken cancellationToken) =>
        target is DnsEndPoint named
            ? ConnectAsync(named.Host, named.Port, cancellationToken)
            : AttemptAsync(target, cancellationToken);

    /// <summary>Connects to a host name, which is resolved each time, or to an IP address.</summary>
    /// <exception cref="SocketException">The name is unknown, or no address accepts the connection.</exception>
    public async Task<Socket> ConnectAsync(string host, int port, CancellationToken cancellationToken)
    {
        var addresses = await NameLookups.Shared.ResolveAsync(host, cancellationToken);
        // As in Go, "::" also reaches a local listener that has only IPv4.
        return await ConnectAsync(
            addresses is [var only] && only.Equals(IPAddress.IPv6Any) ? [only, IPAddress.Any] : addresses,
            port,
            cancellationToken
        );
    }

    /// <summary>Connects to one of the addresses of a host. The list must not be empty.</summary>
    /// <exception cref="SocketException">All addresses have failed. This is the error of the first attempt.</exception>
    public Task<Socket> ConnectAsync(
        IReadOnlyList<IPAddress> addresses,
        int port,
        CancellationToken cancellationToken
    ) =>
        addresses is [var only]
            ? AttemptAsync(new IPEndPoint(only, port), cancellationToken)
            : AddressRace.RunAsync(
                AddressRace.Interleave(addresses, PreferredFamily ?? addresses[0].AddressFamily),
                (address, cancelled) => AttemptAsync(new IPEndPoint(address, port), cancelled),
                AddressRace.AttemptDelay,
                cancellationToken
            );

    private async Task<Socket> AttemptAsync(EndPoint target, CancellationToken cancellationToken)
    {
        target = (target as IPEndPoint)?.Unmap() ?? target;
        var isTcp = target is IPEndPoint && _type == SocketType.Stream;
        var socket = new Socket(target.AddressFamily, _type, isTcp ? ProtocolType.Tcp : ProtocolType.Unspecified);
        try
        {
            if (AllowsDescriptor?.Invoke(socket.Handle) == false)
            {
                throw new SocketException(
                    (int)SocketError.TooManyOpenSockets,
                    "nearly all file descriptors are in use"
                );
            }

            if (isTcp)
            {
                socket.NoDelay = true;
                KeepAlive?.Enable(socket);
            }

            BindToSource(socket);
            await socket.ConnectAsync(target, cancellationToken);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private void BindToSource(Socket socket)
    {
        if (Source?.AddressFamily != socket.AddressFamily || Source.IsUnspecified())
        {
            return;
        }

        if (OperatingSystem.IsLinux())
        {
            DeferChoiceOfPort(socket);
        }

        socket.Bind(new IPEndPoint(Source, 0));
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
