using System.Buffers;
using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Praetor.Dns.Messages;
using Praetor.Foundation.Network;

namespace Praetor.Dns.Recursion;

/// <summary>Sends one question to one DNS server and receives its answer.</summary>
internal static class RecursorExchange
{
    private const int MessageMax = 65535;
    private const int LengthPrefix = 2;

    /// <summary>The answer, which was sent by the server and belongs to the question.</summary>
    /// <exception cref="SocketException">The server cannot be reached.</exception>
    /// <exception cref="IOException">
    /// The server closed the connection, or there is no room for one more socket.
    /// </exception>
    public static async ValueTask<byte[]> AskAsync(
        EndPoint server,
        ReadOnlyMemory<byte> question,
        Transport transport,
        DescriptorLimit? descriptors,
        CancellationToken cancellationToken
    )
    {
        var address = await ResolveAsync(server, cancellationToken);
        using var socket =
            transport == Transport.Udp
                ? new Socket(address.AddressFamily, SocketType.Dgram, ProtocolType.Udp)
                : new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        if (descriptors?.Allows(socket.Handle) == false)
        {
            throw new IOException("nearly all file descriptors are in use");
        }

        // Connected, a UDP socket receives only what this server sends.
        await socket.ConnectAsync(address, cancellationToken);
        var buffer = ArrayPool<byte>.Shared.Rent(LengthPrefix + MessageMax);
        try
        {
            return transport == Transport.Udp
                ? await AskOverUdpAsync(socket, question, buffer, cancellationToken)
                : await AskOverTcpAsync(socket, question, buffer, cancellationToken);
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    private static async ValueTask<EndPoint> ResolveAsync(EndPoint server, CancellationToken cancellationToken) =>
        server is DnsEndPoint named
            ? new IPEndPoint((await System.Net.Dns.GetHostAddressesAsync(named.Host, cancellationToken))[0], named.Port)
            : server;

    private static async ValueTask<byte[]> AskOverUdpAsync(
        Socket socket,
        ReadOnlyMemory<byte> question,
        Memory<byte> buffer,
        CancellationToken cancellationToken
    )
    {
        await socket.SendAsync(question, SocketFlags.None, cancellationToken);
        while (true)
        {
            var length = await socket.ReceiveAsync(buffer, SocketFlags.None, cancellationToken);
            if (ReplyMessage.Answers(buffer.Span[..length], question.Span))
            {
                return buffer.Span[..length].ToArray();
            }
        }
    }

    private static async ValueTask<byte[]> AskOverTcpAsync(
        Socket socket,
        ReadOnlyMemory<byte> question,
        Memory<byte> buffer,
        CancellationToken cancellationToken
    )
    {
        BinaryPrimitives.WriteUInt16BigEndian(buffer.Span, (ushort)question.Length);
        question.CopyTo(buffer[LengthPrefix..]);
        await using var stream = new NetworkStream(socket, ownsSocket: false);
        await stream.WriteAsync(buffer[..(LengthPrefix + question.Length)], cancellationToken);
        await stream.ReadExactlyAsync(buffer[..LengthPrefix], cancellationToken);
        var answer = buffer[..BinaryPrimitives.ReadUInt16BigEndian(buffer.Span)];
        await stream.ReadExactlyAsync(answer, cancellationToken);
        return ReplyMessage.Answers(answer.Span, question.Span)
            ? answer.ToArray()
            : throw new IOException("the response does not match the query");
    }
}
