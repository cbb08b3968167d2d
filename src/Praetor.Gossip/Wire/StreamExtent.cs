using System.Buffers.Binary;
using Praetor.Foundation.Wire;

namespace Praetor.Gossip.Wire;

/// <summary>
/// Measures a stream's message by its start. A stream has no frame of its own, so the reader calls this after each
/// read. It continues where it stopped: each byte is examined once, however many pieces the message arrives in.
/// </summary>
/// <param name="isResponse">Whether the message is a response. Responses carry no label.</param>
internal sealed class StreamExtent(bool isResponse)
{
    private const int FrameBytes = 5;

    // The offset of the value that is being measured, counted from the end of the label.
    private int _at = 1;
    private MsgPackExtent _value = new();
    private PushPullHeader? _pushPull;
    private int _nodesSeen;

    /// <summary>
    /// Returns the length of the message in bytes, including the label. If the message is incomplete, returns a lower
    /// bound that exceeds the buffered length. Call again when that many bytes have arrived.
    /// </summary>
    /// <param name="buffered">All bytes received so far, including those passed to earlier calls.</param>
    /// <exception cref="GossipFormatException">The message is malformed or too large. Stop reading.</exception>
    public int Measure(ReadOnlySpan<byte> buffered)
    {
        var labelBytes = 0;
        if (!isResponse && buffered.Length > 0 && buffered[0] == (byte)MessageKind.Label)
        {
            if (buffered.Length < 2 || buffered.Length < 2 + buffered[1])
            {
                return buffered.Length < 2 ? 2 : 2 + buffered[1];
            }

            labelBytes = 2 + buffered[1];
        }

        var needed = labelBytes + MeasureMessage(buffered[labelBytes..]);
        return needed <= GossipLimits.StreamInflatedMax
            ? needed
            : throw new GossipFormatException(GossipFault.TooLarge, $"a stream of {needed} bytes");
    }

    private int MeasureMessage(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty)
        {
            return 1;
        }

        switch ((MessageKind)bytes[0])
        {
            case MessageKind.Encrypt:
                return MeasureFrame(bytes);
            case MessageKind.Ping or MessageKind.Ack or MessageKind.Error or MessageKind.Compress:
                return MeasureValue(bytes, GossipLimits.StreamBytesMax);
            case MessageKind.User:
                return MeasureUser(bytes);
            case MessageKind.PushPull:
                return MeasurePushPull(bytes);
            default:
                throw new GossipFormatException(GossipFault.Malformed, $"a stream that begins with {bytes[0]}");
        }
    }

    private static int MeasureFrame(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < FrameBytes)
        {
            return FrameBytes;
        }

        var length = BinaryPrimitives.ReadUInt32BigEndian(bytes[1..]);
        return length <= GossipLimits.StreamBytesMax
            ? FrameBytes + (int)length
            : throw new GossipFormatException(GossipFault.TooLarge, $"an encrypted frame of {length} bytes");
    }

    /// <summary>Returns the end offset of the current value, or a lower bound if the value is incomplete.</summary>
    private int MeasureValue(ReadOnlySpan<byte> bytes, int bytesMax)
    {
        long length;
        try
        {
            length = _value.Measure(bytes.Length > _at ? bytes[_at..] : [], bytesMax);
        }
        catch (WireFormatException malformed)
        {
            throw new GossipFormatException(GossipFault.Malformed, malformed.Message);
        }

        return length <= bytesMax
            ? _at + (int)length
            : throw new GossipFormatException(GossipFault.TooLarge, $"a value of over {bytesMax} bytes");
    }

    private int MeasureUser(ReadOnlySpan<byte> bytes)
    {
        var header = MeasureValue(bytes, GossipLimits.PacketBytesMax);
        if (header > bytes.Length)
        {
            return header;
        }

        var length = UserLengthIn(bytes[1..header]);
        return length is >= 0 and <= GossipLimits.StreamBytesMax
            ? header + length
            : throw new GossipFormatException(GossipFault.TooLarge, $"a user message of {length} bytes");
    }

    private int MeasurePushPull(ReadOnlySpan<byte> bytes)
    {
        while (_pushPull is not { } header || _nodesSeen < header.Nodes)
        {
            var end = MeasureValue(bytes, GossipLimits.PacketBytesMax);
            if (end > bytes.Length)
            {
                return end;
            }

            if (_pushPull is null)
            {
                _pushPull = HeaderIn(bytes[1..end]);
            }
            else
            {
                _nodesSeen++;
            }

            (_at, _value) = (end, new MsgPackExtent());
        }

        return _at + _pushPull.Value.UserStateBytes;
    }

    private static int UserLengthIn(ReadOnlySpan<byte> header)
    {
        try
        {
            var reader = new MsgPackReader(header);
            return SwimMessageReader.ReadUserLength(ref reader);
        }
        catch (WireFormatException malformed)
        {
            throw new GossipFormatException(GossipFault.Malformed, malformed.Message);
        }
    }

    private static PushPullHeader HeaderIn(ReadOnlySpan<byte> header)
    {
        try
        {
            var reader = new MsgPackReader(header);
            return PushPullHeader.Read(ref reader);
        }
        catch (WireFormatException malformed)
        {
            throw new GossipFormatException(GossipFault.Malformed, malformed.Message);
        }
    }
}
