using Google.Protobuf;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Rpc;

/// <summary>How a request or reply is written and read, records and bare values alike.</summary>
/// <param name="write">Appends one.</param>
/// <param name="read">Reads one.</param>
/// <typeparam name="T">The request or reply.</typeparam>
public sealed class WireCodec<T>(MsgPackWrite<T> write, MsgPackRead<T> read)
{
    public void Write(ref MsgPackWriter writer, T value) => write(ref writer, value);

    /// <summary>How many bytes the value has when it is written.</summary>
    public long LengthOf(T value) => Count(value).Count;

    internal ByteCounter Count(T value)
    {
        var counter = new ByteCounter();
        var writer = new MsgPackWriter(counter);
        write(ref writer, value);
        return counter;
    }

    /// <summary>Reads one value and moves the reader past it.</summary>
    /// <exception cref="WireFormatException">The bytes are no such value.</exception>
    public T Read(ref MsgPackReader reader) => read(ref reader);
}

/// <summary>The codecs that methods are made of.</summary>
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

    /// <summary>A message of protobuf, as a string of msgpack.</summary>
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
