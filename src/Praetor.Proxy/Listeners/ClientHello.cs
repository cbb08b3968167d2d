using System.Buffers.Binary;
using System.Globalization;
using System.Security.Authentication;
using System.Text;
using Praetor.Proxy.Streams;
using Yarp.ReverseProxy.Utilities.Tls;

namespace Praetor.Proxy.Listeners;

/// <summary>Reads the first message of a TLS client, and its SNI, without ending its TLS.</summary>
internal static class ClientHello
{
    // RFC 8446, section 5.1.
    private const int HeadLength = 5;
    private const byte Handshake = 22;
    private const int RecordLengthMax = 1 << 14;

    // RFC 8446, section 4: the type and the length of a message.
    private const int MessageHeadLength = 4;

    // With the heads of its records. A hello with post-quantum keys has 2 KiB.
    private const int HelloLengthMax = 2 * RecordLengthMax;

    /// <summary>
    /// Reads the records of the hello, which later reads get again; null without TLS. OpenSSL reserves the length that
    /// a hello announces, so it gets only complete ones.
    /// </summary>
    /// <exception cref="IOException">The client has left.</exception>
    /// <exception cref="AuthenticationException">The hello is too long, or its records are malformed.</exception>
    public static async Task<byte[]?> PeekAsync(Connection connection, CancellationToken cancellationToken)
    {
        var (stream, bytes) = (connection.Stream, new byte[HeadLength]);
        var count = await stream.ReadAtLeastAsync(bytes, 1, throwOnEndOfStream: true, cancellationToken);
        if (bytes[0] != Handshake)
        {
            connection.Unread(bytes.AsMemory(0, count));
            return null;
        }

        await stream.ReadExactlyAsync(bytes.AsMemory(count), cancellationToken);
        await ExtendAsync(LengthOfLastRecord(bytes, MessageHeadLength));
        var announced = BinaryPrimitives.ReadInt32BigEndian(bytes.AsSpan(HeadLength)) & 0xffffff;
        if (announced > HelloLengthMax)
        {
            throw TooLong();
        }

        for (var missing = HeadLength + MessageHeadLength + announced - bytes.Length; missing > 0; )
        {
            await ExtendAsync(HeadLength);
            var length = LengthOfLastRecord(bytes, 1);
            await ExtendAsync(length);
            missing -= length;
        }

        connection.Unread(bytes);
        return bytes;

        ValueTask ExtendAsync(int more)
        {
            if (bytes.Length + more > HelloLengthMax)
            {
                throw TooLong();
            }

            Array.Resize(ref bytes, bytes.Length + more);
            return stream.ReadExactlyAsync(bytes.AsMemory(^more), cancellationToken);
        }
    }

    /// <summary>The SNI in lower case; empty if the first record, whose bytes may be anything, has none.</summary>
    public static string ServerNameOf(ReadOnlySpan<byte> record)
    {
        try
        {
            var frame = default(TlsFrameHelper.TlsFrameInfo);
            TlsFrameHelper.TryGetFrameInfo(record, ref frame, TlsFrameHelper.ProcessingOptions.ServerName);

            // The library decodes labels with `xn--`, and listeners have them as they are sent.
            var name = frame.TargetName ?? "";
            return (Ascii.IsValid(name) ? name : new IdnMapping().GetAscii(name)).ToLowerInvariant();
        }
        catch (Exception malformed) when (malformed is ArgumentException or IndexOutOfRangeException)
        {
            // The library trusts some lengths.
            return "";
        }
    }

    private static int LengthOfLastRecord(byte[] bytes, int lengthMin) =>
        bytes[^HeadLength] == Handshake
        && BinaryPrimitives.ReadUInt16BigEndian(bytes.AsSpan(^2)) is var length and <= RecordLengthMax
        && length >= lengthMin
            ? length
            : throw new AuthenticationException("a record of its TLS ClientHello is malformed");

    private static AuthenticationException TooLong() =>
        new($"its TLS ClientHello is longer than {HelloLengthMax} bytes");
}
