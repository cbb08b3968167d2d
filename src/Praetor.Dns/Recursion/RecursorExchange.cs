using System.Buffers;
using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Praetor.Dns.Messages;
using Praetor.Foundation.Network;
using Praetor.Sockets;

namespace Praetor.Dns.Recursion;

/// <summary>Sends one query to one DNS server and receives its response.</summary>
internal static class RecursorExchange
{
    private const int MessageMax = 65535;
    private const int LengthPrefix = 2;

    /// <summary>Returns the server's response, after checking that it matches the query.</summary>
    /// <exception cref="SocketException">The server cannot be reached, or no file descriptor is left.</exception>
    /// <exception cref="IOException">The TCP connection was closed, or its response does not match.</exception>
    public static async ValueTask<byte[]> AskAsync(
        EndPoint server,
        ReadOnlyMemory<byte> question,
        Transport transport,
        DescriptorLimit? descriptors,
        CancellationToken cancellationToken
    )
    {
        var dialer = transport == Transport.Udp ? Dialer.Datagrams : Dialer.Streams;
        if (descriptors is not null)
        {
            dialer = dialer with { AllowsDescriptor = descriptors.Allows };
        }

        // A connected UDP socket receives only what this server sends.
        using var socket = await dialer.ConnectAsync(server, cancellationToken);
        var buffer = ArrayPool<byte>.Shared.Rent(LengthPrefix + MessageMax);
        try
        {
            return transport == Transport.Udp
                ? await QueryOverUdpAsync(socket, question, buffer, cancellationToken)
                : await QueryOverTcpAsync(socket, question, buffer, cancellationToken);
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    private static async ValueTask<byte[]> QueryOverUdpAsync(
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

            if (ReplyMessage.IsErrorWithoutQuestion(buffer.Span[..length], question.Span))
            {
                throw new IOException($"the recursor responded with the error {ReplyMessage.ReadCode(buffer.Span)}");
            }
        }
    }

    private static async ValueTask<byte[]> QueryOverTcpAsync(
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
        var response = buffer[..BinaryPrimitives.ReadUInt16BigEndian(buffer.Span)];
        await stream.ReadExactlyAsync(response, cancellationToken);
        return ReplyMessage.Answers(response.Span, question.Span)
            ? response.ToArray()
            : throw new IOException("the response does not match the query");
    }
}
