using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Praetor.Foundation.Network;

namespace Praetor.Dns.Listeners;

/// <summary>
/// Receives and sends on a UDP socket that is bound to all addresses. A response must come from the address that
/// received the query, or resolvers drop it. .NET cannot set the source of a datagram, so this class calls Linux with
/// IP_PKTINFO (ip(7)) or IPV6_PKTINFO (RFC 3542). IPV6_PKTINFO also covers the IPv4 clients of <c>::</c>. Not
/// thread-safe.
/// </summary>
internal sealed partial class WildcardSocket
{
    // IPPROTO_IP, IP_PKTINFO, and the size of in_pktinfo: interface, our address, destination in the header.
    private const int LevelV4 = 0;
    private const int InfoV4 = 8;
    private const int InfoSizeV4 = 12;

    // IPPROTO_IPV6, IPV6_RECVPKTINFO, IPV6_PKTINFO, and the size of in6_pktinfo: our address, interface.
    private const int LevelV6 = 41;
    private const int ReceiveInfoV6 = 49;
    private const int InfoV6 = 50;
    private const int InfoSizeV6 = 20;

    // EINTR.
    private const int Interrupted = 4;

    // The size of cmsghdr on 64-bit systems, and the padded size of a cmsghdr with either pktinfo structure.
    private const int HeaderSize = 16;
    private const int ControlSize = 40;

    // The size of sockaddr_in6.
    private const int ClientSize = 28;

    private readonly Socket _socket;
    private readonly bool _isV6;

    // Pinned, since a Message holds their addresses.
    private readonly byte[] _client = GC.AllocateArray<byte>(ClientSize, pinned: true);
    private readonly byte[] _control = GC.AllocateArray<byte>(ControlSize, pinned: true);
    private readonly byte[] _packet = GC.AllocateUninitializedArray<byte>(UdpListener.PacketMax, pinned: true);
    private readonly nint[] _vector = GC.AllocateArray<nint>(2, pinned: true);

    private WildcardSocket(Socket socket)
    {
        _socket = socket;
        _isV6 = socket.AddressFamily == AddressFamily.InterNetworkV6;
        socket.SetRawSocketOption(_isV6 ? LevelV6 : LevelV4, _isV6 ? ReceiveInfoV6 : InfoV4, BitConverter.GetBytes(1));
    }

    /// <summary>Null for a socket that is bound to one address, and on other systems than Linux.</summary>
    public static WildcardSocket? TryWrap(Socket socket) =>
        OperatingSystem.IsLinux() && socket.LocalEndPoint is IPEndPoint { Address: var bound } && bound.IsUnspecified()
            ? new(socket)
            : null;

    /// <summary>Blocks until a datagram comes or the socket is closed, and returns the length.</summary>
    /// <exception cref="SocketException">The system call failed.</exception>
    public int Receive(Span<byte> packet, SocketAddress client, out DestinationAddress asked)
    {
        var message = Describe(client.Size, _packet.Length, ControlSize);
        nint length;
        while ((length = ReceiveMessage(_socket.SafeHandle, ref message, 0)) < 0)
        {
            if (Marshal.GetLastPInvokeError() != Interrupted)
            {
                throw new SocketException((int)SocketError.SocketError, Marshal.GetLastPInvokeErrorMessage());
            }
        }

        asked = message.ControlLength > HeaderSize ? ReadControl() : default;
        _client.AsSpan(0, client.Size).CopyTo(client.Buffer.Span);
        _packet.AsSpan(0, (int)length).CopyTo(packet);
        return (int)length;
    }

    /// <summary>
    /// Sends from the address that received the query. Returns false on failure, for example for a broadcast address.
    /// </summary>
    public bool TrySend(ReadOnlySpan<byte> response, SocketAddress client, DestinationAddress asked)
    {
        response.CopyTo(_packet);
        client.Buffer.Span[..client.Size].CopyTo(_client);
        var message = Describe(client.Size, response.Length, WriteControl(asked));
        while (SendMessage(_socket.SafeHandle, in message, 0) < 0)
        {
            if (Marshal.GetLastPInvokeError() != Interrupted)
            {
                return false;
            }
        }

        return true;
    }

    private DestinationAddress ReadControl()
    {
        ReadOnlySpan<byte> info = _control.AsSpan(HeaderSize);
        var isLinkLocal = info is [0xfe, >= 0x80 and < 0xc0, ..];
        return _isV6
            ? new(MemoryMarshal.Read<UInt128>(info), isLinkLocal ? MemoryMarshal.Read<int>(info[16..]) : 0)
            : new(MemoryMarshal.Read<uint>(info[4..]), 0);
    }

    /// <summary>Returns the length of the control message.</summary>
    private int WriteControl(DestinationAddress asked)
    {
        var header = _isV6
            ? new ControlHeader(HeaderSize + InfoSizeV6, LevelV6, InfoV6)
            : new ControlHeader(HeaderSize + InfoSizeV4, LevelV4, InfoV4);
        MemoryMarshal.Write(_control, in header);
        MemoryMarshal.Write(_control.AsSpan(HeaderSize + (_isV6 ? 0 : 4)), asked.Bytes);
        MemoryMarshal.Write(_control.AsSpan(HeaderSize + (_isV6 ? 16 : 0)), asked.Interface);
        return (int)header.Length;
    }

    private Message Describe(int clientLength, int packetLength, int controlLength)
    {
        (_vector[0], _vector[1]) = (GetAddress(_packet), packetLength);
        return new(GetAddress(_client), clientLength, GetAddress(_vector), 1, GetAddress(_control), controlLength, 0);
    }

    private static nint GetAddress<T>(T[] pinned) => Marshal.UnsafeAddrOfPinnedArrayElement(pinned, 0);

    [LibraryImport("libc", EntryPoint = "recvmsg", SetLastError = true)]
    private static partial nint ReceiveMessage(SafeSocketHandle socket, ref Message message, int flags);

    [LibraryImport("libc", EntryPoint = "sendmsg", SetLastError = true)]
    private static partial nint SendMessage(SafeSocketHandle socket, in Message message, int flags);

    // msghdr.
    private readonly record struct Message(
        nint Client,
        int ClientLength,
        nint Vectors,
        nint VectorCount,
        nint Control,
        nint ControlLength,
        int Flags
    );

    // cmsghdr.
    private readonly record struct ControlHeader(long Length, int Level, int Type);
}
