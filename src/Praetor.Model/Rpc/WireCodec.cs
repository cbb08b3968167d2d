using Google.Protobuf;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Rpc;

/// <summary>Encodes and decodes a request or a reply, which may be a record or a bare value.</summary>
/// <param name="write">Encodes a value.</param>
/// <param name="read">Decodes a value.</param>
/// <typeparam name="T">The request or reply.</typeparam>
public sealed class WireCodec<T>(MsgPackWrite<T> write, MsgPackRead<T> read)
{
    public void Write(ref MsgPackWriter writer, T value) => write(ref writer, value);

    /// <summary>How many bytes the value has when it is written.</summary>
    public long MeasureLength(T value) => Count(value).Count;

    internal ByteCounter Count(T value)
    {
        var counter = new ByteCounter();
        var writer = new MsgPackWriter(counter);
        write(ref writer, value);
        return counter;
    }

    /// <summary>Reads one value and moves the reader past it.</summary>
    /// <exception cref="WireFormatException">The bytes are not a value of this type.</exception>
    public T Read(ref MsgPackReader reader) => read(ref reader);
}

/// <summary>The standard codecs for declaring RPC methods.</summary>
internal static class WireCodecs
{
    public static readonly WireCodec<string> Text = new(
        static (ref MsgPackWriter writer, string value) => writer.WriteString(value),
        static (ref MsgPackReader reader) => reader.ReadString()
    );

    public static readonly WireCodec<bool> Flag = new(
        static (ref MsgPackWriter writer, bool value) => writer.WriteBoolean(value),
        static (ref MsgPackReader reader) => reader.ReadBoolean()
    );

    public static readonly WireCodec<ulong> Number = new(
        static (ref MsgPackWriter writer, ulong value) => writer.WriteUInt64(value),
        static (ref MsgPackReader reader) => reader.ReadUInt64()
    );

    public static WireCodec<T> Record<T>()
        where T : IWireRecord<T> =>
        new(static (ref MsgPackWriter writer, T value) => value.WriteMsgPack(ref writer), T.ReadMsgPack);

    /// <summary>Encodes a protobuf message inside a msgpack string.</summary>
    public static WireCodec<T> Message<T>(MessageParser<T> parser)
        where T : IMessage<T> =>
        new(
            static (ref MsgPackWriter writer, T value) => writer.WriteRaw(value.ToByteArray()),
            (ref MsgPackReader reader) =>
            {
                try
                {
                    return parser.WithDiscardUnknownFields(true).ParseFrom(reader.ReadRaw());
                }
                catch (InvalidProtocolBufferException malformed)
                {
                    throw new WireFormatException(reader.Position, malformed.Message);
                }
            }
        );

    public static WireCodec<IReadOnlyList<T>?> List<T>(WireCodec<T> element) =>
        new(
            (ref MsgPackWriter writer, IReadOnlyList<T>? value) =>
                MsgPackCollections.WriteList(ref writer, value, element.Write),
            (ref MsgPackReader reader) => MsgPackCollections.ReadList(ref reader, element.Read)
        );
}
