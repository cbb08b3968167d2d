using System.Globalization;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;

namespace Praetor.Grpc.Messages;

/// <summary>
/// Encodes free-form values as a <c>google.protobuf.Struct</c>, which turns integers into doubles. They are encoded
/// separately from the enclosing message, because the library's limit of 100 nested messages allows only 33 nested
/// maps.
/// </summary>
internal static class DynamicMessage
{
    // Only servers send such values, from their state.
    private const int DepthMax = MsgPackReader.StoredDepthMax;

    // A Struct, the entry of its map, and a Value.
    private const int MessagesPerMap = 3;

    // The library measures a nested message again at each level above it. So a stored map is encoded once, not for each
    // subscriber.
    private static readonly KeptEncodings<IReadOnlyDictionary<string, object?>, ByteString> Encoded = new();

    /// <summary>Encodes an immutable map. A null or empty map produces no bytes.</summary>
    public static ByteString ToBytes(IReadOnlyDictionary<string, object?>? map) =>
        map is { Count: > 0 }
            ? Encoded.GetOrAdd(map, static it => ToStruct(it).ToByteString(), static it => it.Length)
            : ByteString.Empty;

    /// <summary>The map; null if it is empty.</summary>
    /// <exception cref="InvalidProtocolBufferException">The message is malformed, or is nested too deeply.</exception>
    public static IReadOnlyDictionary<string, object?>? ToMap(ByteString bytes)
    {
        if (bytes.IsEmpty)
        {
            return null;
        }

        using var input = CodedInputStream.CreateWithLimits(
            new MemoryStream(bytes.ToByteArray()),
            int.MaxValue,
            MessagesPerMap * DepthMax
        );
        return ReadFields(Struct.Parser.ParseFrom(input));
    }

    private static Struct ToStruct(IReadOnlyDictionary<string, object?> map)
    {
        var message = new Struct();
        foreach (var (key, value) in map)
        {
            message.Fields[key] = ToValue(value);
        }

        return message;
    }

    private static Value ToValue(object? value) =>
        value switch
        {
            null => Value.ForNull(),
            bool flag => Value.ForBool(flag),
            long or int or ulong or double => Value.ForNumber(Convert.ToDouble(value, CultureInfo.InvariantCulture)),
            string text => Value.ForString(text),
            IReadOnlyDictionary<string, object?> map => Value.ForStruct(ToStruct(map)),
            IReadOnlyList<object?> list => Value.ForList([.. list.Select(ToValue)]),
            _ => throw new InvariantException($"{value.GetType()} has no protobuf form"),
        };

    private static IReadOnlyDictionary<string, object?>? ReadFields(Struct message) =>
        message.Fields.ToMap(static pair => (pair.Key, ToObject(pair.Value)));

    private static object? ToObject(Value value) =>
        value.KindCase switch
        {
            Value.KindOneofCase.NumberValue => value.NumberValue,
            Value.KindOneofCase.StringValue => value.StringValue,
            Value.KindOneofCase.BoolValue => value.BoolValue,
            Value.KindOneofCase.StructValue => ReadFields(value.StructValue)
                ?? new Dictionary<string, object?>(StringComparer.Ordinal),
            Value.KindOneofCase.ListValue => value.ListValue.Values.ToRecords(ToObject) ?? [],
            _ => null,
        };
}
