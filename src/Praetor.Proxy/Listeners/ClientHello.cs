using System.Buffers.Binary;
using System.Globalization;
using System.Security.Authentication;
using System.Text;
using Praetor.Proxy.Streams;
using Yarp.ReverseProxy.Utilities.Tls;

namespace Praetor.Proxy.Listeners;

/// <summary>Reads a TLS ClientHello and its SNI without terminating TLS.</summary>
internal static class ClientHello
{
    // RFC 8446, section 5.1.
    private const int HeadLength = 5;
    private const byte Handshake = 22;
    private const int RecordLengthMax = 1 << 14;

    // RFC 8446, section 4: the type and the length of a message.
    private const int MessageHeadLength = 4;

    // Includes the record headers. A ClientHello with post-quantum keys has 2 KiB.
    private const int HelloLengthMax = 2 * RecordLengthMax;

    /// <summary>
    /// Reads the records of the ClientHello without consuming them. Returns null if the client does not use TLS.
    /// OpenSSL allocates the length that a ClientHello announces, so it must get only complete messages.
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
        await ExtendAsync(MeasureLastRecord(bytes, MessageHeadLength));
        var announced = BinaryPrimitives.ReadInt32BigEndian(bytes.AsSpan(HeadLength)) & 0xffffff;
        if (announced > HelloLengthMax)
        {
            throw TooLong();
        }

        for (var missing = HeadLength + MessageHeadLength + announced - bytes.Length; missing > 0; )
        {
            await ExtendAsync(HeadLength);
            var length = MeasureLastRecord(bytes, 1);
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

    /// <summary>
    /// Returns the SNI in lower case, or empty if the first record has none. Malformed input is safe.
    /// </summary>
    public static string ReadServerName(ReadOnlySpan<byte> record)
    {
        try
        {
            var frame = default(TlsFrameHelper.TlsFrameInfo);
            TlsFrameHelper.TryGetFrameInfo(record, ref frame, TlsFrameHelper.ProcessingOptions.ServerName);

            // The library decodes Punycode labels (`xn--`), but listeners match the encoded form.
            var name = frame.TargetName ?? "";
            return (Ascii.IsValid(name) ? name : new IdnMapping().GetAscii(name)).ToLowerInvariant();
        }
        catch (Exception malformed) when (malformed is ArgumentException or IndexOutOfRangeException)
        {
            // The library does not validate every length field.
            return "";
        }
    }

    private static int MeasureLastRecord(byte[] bytes, int lengthMin) =>
        bytes[^HeadLength] == Handshake
        && BinaryPrimitives.ReadUInt16BigEndian(bytes.AsSpan(^2)) is var length and <= RecordLengthMax
        && length >= lengthMin
            ? length
            : throw new AuthenticationException("a record of its TLS ClientHello is malformed");

    private static AuthenticationException TooLong() =>
        new($"its TLS ClientHello is longer than {HelloLengthMax} bytes");
}
