using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using Praetor.Proxy.Streams;
using Yarp.ReverseProxy.Utilities.Tls;

namespace Praetor.Proxy.Listeners;

/// <summary>Finds the SNI of a connection without ending its TLS.</summary>
internal static class ClientHello
{
    // RFC 8446, section 5.1.
    private const int HeadLength = 5;
    private const byte Handshake = 22;
    private const int RecordLengthMax = 1 << 14;

    /// <summary>Reads the first record, which later reads get again. The name is in lower case, and empty if the hello has none, and null without TLS.</summary>
    /// <exception cref="IOException">The client has left.</exception>
    public static async Task<string?> PeekServerNameAsync(Connection connection, CancellationToken cancellationToken)
    {
        var bytes = new byte[HeadLength];
        var count = await connection.Stream.ReadAtLeastAsync(bytes, 1, throwOnEndOfStream: true, cancellationToken);
        if (bytes[0] == Handshake)
        {
            await connection.Stream.ReadExactlyAsync(bytes.AsMemory(count), cancellationToken);
            count = HeadLength + Math.Min((int)BinaryPrimitives.ReadUInt16BigEndian(bytes.AsSpan(3)), RecordLengthMax);
            Array.Resize(ref bytes, count);
            await connection.Stream.ReadExactlyAsync(bytes.AsMemory(HeadLength), cancellationToken);
        }

        connection.Unread(bytes.AsMemory(0, count));
        return bytes[0] == Handshake ? ServerNameOf(bytes) : null;
    }

    /// <summary>The same for the bytes of a record, which may be anything.</summary>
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
}
