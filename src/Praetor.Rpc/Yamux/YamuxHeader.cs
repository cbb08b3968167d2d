using System.Buffers.Binary;

namespace Praetor.Rpc.Yamux;

/// <summary>The kinds of yamux frames.</summary>
internal enum FrameType : byte
{
    /// <summary>Bytes of a stream; the length says how many follow.</summary>
    Data = 0,

    /// <summary>The receiver of a stream has room for more; the length says how many bytes more.</summary>
    WindowUpdate = 1,

    /// <summary>A liveness check. The length field holds a value for the peer to echo.</summary>
    Ping = 2,

    /// <summary>No more streams are accepted; the length says why.</summary>
    GoAway = 3,
}

[Flags]
internal enum FrameFlags : ushort
{
    None = 0,

    /// <summary>Opens a stream, or marks a ping request.</summary>
    Syn = 1,

    /// <summary>Accepts a stream, or marks a ping response.</summary>
    Ack = 2,

    /// <summary>The sender writes nothing more.</summary>
    Fin = 4,

    /// <summary>The sender has aborted the stream.</summary>
    Reset = 8,
}

/// <summary>The header of a yamux frame: 12 bytes, big-endian.</summary>
internal readonly record struct YamuxHeader(FrameType Type, FrameFlags Flags, uint Stream, uint Length)
{
    public const int Size = 12;

    private const byte Version = 0;

    public void Write(Span<byte> destination)
    {
        destination[0] = Version;
        destination[1] = (byte)Type;
        BinaryPrimitives.WriteUInt16BigEndian(destination[2..], (ushort)Flags);
        BinaryPrimitives.WriteUInt32BigEndian(destination[4..], Stream);
        BinaryPrimitives.WriteUInt32BigEndian(destination[8..], Length);
    }

    /// <exception cref="YamuxException">The header has an unknown version or type.</exception>
    public static YamuxHeader Read(ReadOnlySpan<byte> source) =>
        source[0] == Version && source[1] <= (byte)FrameType.GoAway
            ? new YamuxHeader(
                (FrameType)source[1],
                (FrameFlags)BinaryPrimitives.ReadUInt16BigEndian(source[2..]),
                BinaryPrimitives.ReadUInt32BigEndian(source[4..]),
                BinaryPrimitives.ReadUInt32BigEndian(source[8..])
            )
            : throw new YamuxException($"invalid frame: version {source[0]}, type {source[1]}");
}

/// <summary>The other side broke the protocol, or the session has ended.</summary>
internal sealed class YamuxException(string message) : IOException(message);
