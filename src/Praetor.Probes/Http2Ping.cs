using System.Buffers.Binary;
using System.Globalization;

namespace Praetor.Probes;

/// <summary>
/// Starts an HTTP/2 connection and sends one ping. The frames are handled here, because .NET's HTTP client sends only
/// keep-alive pings and does not report their result.
/// </summary>
/// <remarks>RFC 9113, sections 3.4 (preface), 4.1 (frames), 6.5 (settings), 6.7 (ping) and 6.8 (goaway).</remarks>
internal static class Http2Ping
{
    private const int HeaderLength = 9;

    // The default maximum frame size, which applies unless the client announces a larger one.
    private const int PayloadLengthMax = 16_384;

    private const byte Settings = 4;
    private const byte Ping = 6;
    private const byte GoAway = 7;
    private const byte Acknowledged = 1;

    private static readonly byte[] Payload = "praetor?"u8.ToArray();

    private static readonly byte[] Opening =
    [
        .. "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8,
        .. Frame(Settings, flags: 0, []),
        .. Frame(Ping, flags: 0, Payload),
    ];

    /// <summary>Opens the connection, sends a ping and waits until the server has acknowledged it.</summary>
    /// <exception cref="IOException">The connection ended, or the server does not use HTTP/2.</exception>
    public static async Task SendAsync(Stream connection, CancellationToken cancellationToken)
    {
        await connection.WriteAsync(Opening, cancellationToken);
        var buffer = new byte[PayloadLengthMax];
        while (true)
        {
            await connection.ReadExactlyAsync(buffer.AsMemory(0, HeaderLength), cancellationToken);
            var length = (int)(BinaryPrimitives.ReadUInt32BigEndian(buffer) >> 8);
            var (type, flags) = (buffer[3], buffer[4]);
            if (length > PayloadLengthMax)
            {
                // An HTTP/1.1 response also looks like an oversized frame.
                throw new IOException("http2: frame too large");
            }

            var payload = buffer.AsMemory(0, length);
            await connection.ReadExactlyAsync(payload, cancellationToken);
            switch (type)
            {
                case Ping when (flags & Acknowledged) != 0 && payload.Span.SequenceEqual(Payload):
                    return;
                case Settings when (flags & Acknowledged) == 0:
                    await connection.WriteAsync(Frame(Settings, Acknowledged, []), cancellationToken);
                    break;
                case GoAway:
                    throw new IOException(
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"http2: server sent GOAWAY, error code {ReadErrorCode(payload.Span)}"
                        )
                    );
            }
        }
    }

    /// <summary>A frame of the connection itself, not of one of its streams.</summary>
    private static byte[] Frame(byte type, byte flags, ReadOnlySpan<byte> payload) =>
        [0, 0, (byte)payload.Length, type, flags, 0, 0, 0, 0, .. payload];

    /// <summary>The error code follows the number of the last stream.</summary>
    private static uint ReadErrorCode(ReadOnlySpan<byte> payload) =>
        payload.Length >= 8 ? BinaryPrimitives.ReadUInt32BigEndian(payload[4..]) : 0;
}
