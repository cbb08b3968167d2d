using Praetor.Foundation;
using Praetor.Foundation.Wire;

namespace Praetor.Rpc.Grpc.Messages;

/// <summary>Free-form values as <c>google.protobuf.Struct</c>. It has one type of numbers: whole numbers come back as fractions.</summary>
internal static class DynamicMessage
{
    private const int Fields = 1;

    // Of a value: which one is present says its type.
    private const int Null = 1;
    private const int Number = 2;
    private const int Text = 3;
    private const int Flag = 4;
    private const int Struct = 5;
    private const int List = 6;

    // Only servers send such values, from their state.
    private const int DepthMax = MsgPackReader.StoredDepthMax;

    public static void Write(ProtobufWriter writer, IReadOnlyDictionary<string, object?> map) =>
        writer.Map(Fields, map, static (it, value) => it.Message(2, value, WriteValue));

    /// <summary>The map; null if the message is empty.</summary>
    /// <exception cref="WireFormatException">It is nested too deeply.</exception>
    public static IReadOnlyDictionary<string, object?>? Read(ProtobufMessage message) => ReadStruct(message, DepthMax);

    private static void WriteValue(ProtobufWriter writer, object? value)
    {
        switch (value)
        {
            case null:
                writer.PresentFlag(Null, false);
                break;
            case bool flag:
                writer.PresentFlag(Flag, flag);
                break;
            case long or int or ulong or double:
                writer.FloatingNumber(
                    Number,
                    Convert.ToDouble(value, System.Globalization.CultureInfo.InvariantCulture)
                );
                break;
            case string text:
                writer.Element(Text, text);
                break;
            case IReadOnlyDictionary<string, object?> map:
                writer.Message(Struct, map, Write);
                break;
            case IReadOnlyList<object?> list:
                writer.Message(List, list, static (it, values) => it.List(1, values, WriteValue));
                break;
            default:
                throw new InvariantException($"{value.GetType()} has no protobuf form");
        }
    }

    private static IReadOnlyDictionary<string, object?>? ReadStruct(ProtobufMessage message, int depth) =>
        message.Map(Fields, pair => ReadValue(pair.Message(2), depth - 1));

    private static object? ReadValue(ProtobufMessage message, int depth)
    {
        if (depth == 0)
        {
            throw new WireFormatException(0, "a protobuf value is nested too deeply");
        }

        foreach (var field in message)
        {
            switch (field.Number)
            {
                case Number when field.Bytes.Length == sizeof(double):
                    return BitConverter.ToDouble(field.Bytes);
                case Text:
                    return field.Text;
                case Flag:
                    return field.Value != 0;
                case Struct:
                    return ReadStruct(new ProtobufMessage(field.Bytes), depth)
                        ?? new Dictionary<string, object?>(StringComparer.Ordinal);
                case List:
                    return new ProtobufMessage(field.Bytes).List(1, element => ReadValue(element, depth - 1)) ?? [];
            }
        }

        return null;
    }
}
