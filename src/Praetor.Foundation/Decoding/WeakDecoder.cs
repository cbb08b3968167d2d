using System.Buffers;
using System.Globalization;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Wire;

namespace Praetor.Foundation.Decoding;

/// <summary>
/// Reads records from HCL and JSON that people write, as Consul reads config entries: types are converted where
/// that is possible (<c>5</c> is the text <c>"5"</c>, <c>"true"</c> a boolean), keys may have underscores, a single
/// value is read as a list of one, and a list of one for its element. Repeated blocks of a map are merged. A second
/// spelling of a key is an unknown key, unless it has the same value. All errors are collected.
/// </summary>
/// <remarks>Rules and words: https://pkg.go.dev/github.com/mitchellh/mapstructure, with weakly typed input.</remarks>
public sealed class WeakDecoder
{
    // Longer keys are truncated in error paths, because the path of every nested element repeats the key.
    private const int PathKeyLengthMax = 128;

    private readonly DecodeErrors _errors = new();
    private readonly Func<ObjectEntry, bool>? _isIgnored;

    private WeakDecoder(Func<ObjectEntry, bool>? isIgnored) => _isIgnored = isIgnored;

    /// <summary>Decodes a tree into a record, and collects the errors instead of stopping at the first.</summary>
    /// <param name="node">The text as a tree.</param>
    /// <param name="errors">The values of wrong types, and the keys that the record does not have.</param>
    /// <param name="isIgnored">Selects the unknown keys that are not errors. Without it, every unknown key is.</param>
    /// <returns>The record; fields that the text does not set, or that are wrong, have their defaults.</returns>
    public static T Read<T>(ObjectNode node, out DecodeErrors errors, Func<ObjectEntry, bool>? isIgnored = null)
        where T : IWireRecord<T>, IShapedRecord
    {
        var decoder = new WeakDecoder(isIgnored);
        errors = decoder._errors;
        var reader = new MsgPackReader(decoder.Record(node, T.Shape, ""), MsgPackReader.RequestDepthMax);
        return T.ReadMsgPack(ref reader);
    }

    /// <summary>Encodes a value as msgpack. Returns null if the value is null or invalid.</summary>
    private byte[]? Value(ValueNode node, ValueShape shape, string path) =>
        (node, shape) switch
        {
            (NullNode, _) => null,
            (_, UntypedShape) => WeakScalar.Encode(UntypedValue.From(node), MsgPackDynamic.Write),
            (_, ListShape list) => List(node, list, path),
            (ListNode { Items: [] }, _) => null,
            (ListNode { Items: [var only] }, _) => Value(only, shape, path),
            (ObjectNode map, RecordShape record) => Record(map, record, path),
            (ObjectNode map, MapShape values) => Map(map, values, path),
            (ListNode blocks, MapShape values) when blocks.Items.All(static it => it is ObjectNode) => Map(
                new(blocks.Position, [.. blocks.Items.Cast<ObjectNode>().SelectMany(static it => it.Entries)]),
                values,
                path
            ),
            (_, RecordShape or MapShape) => Wrong($"'{path}' expected a map, got '{node.GoKind}'"),
            _ => WeakScalar.Encode(node, shape, path, out var error) ?? Wrong(error),
        };

    private byte[] Record(ObjectNode node, RecordShape shape, string path)
    {
        var fields = new SortedDictionary<string, byte[]>(StringComparer.Ordinal);
        var spellings = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var entry in node.Entries)
        {
            if (shape.Find(entry.Key) is not { } field)
            {
                if (_isIgnored?.Invoke(entry) != true)
                {
                    _errors.Unknown(Join(path, entry.Key));
                }
            }
            else if (Value(entry.Value, field.Value, Join(path, field.Name)) is { } value)
            {
                var earlier = spellings.GetValueOrDefault(field.Name, entry.Key);
                if (earlier != entry.Key && !value.AsSpan().SequenceEqual(fields[field.Name]))
                {
                    _errors.AddSpellingConflict(Join(path, entry.Key), earlier);
                }

                spellings[field.Name] = entry.Key;
                fields[field.Name] = value;
            }
        }

        return Pairs(fields);
    }

    private byte[] Map(ObjectNode node, MapShape shape, string path)
    {
        var pairs = new SortedDictionary<string, byte[]>(StringComparer.Ordinal);
        foreach (var entry in node.Entries)
        {
            var place = $"{path}[{entry.Key.AsSpan(0, Math.Min(entry.Key.Length, PathKeyLengthMax))}]";
            // Null is read as the zero value, because the key is present.
            pairs[entry.Key] = Value(entry.Value, shape.Element, place) ?? [0xc0];
        }

        return Pairs(pairs);
    }

    private byte[] List(ValueNode node, ListShape shape, string path)
    {
        var items = node switch
        {
            ListNode list => list.Items,
            ObjectNode { Entries: [] } => [],
            _ => [node],
        };
        var output = new ArrayBufferWriter<byte>();
        new MsgPackWriter(output).WriteArrayHeader(items.Count);
        for (var at = 0; at < items.Count; at++)
        {
            var place = string.Create(CultureInfo.InvariantCulture, $"{path}[{at}]");
            output.Write(Value(items[at], shape.Element, place) ?? [0xc0]);
        }

        return output.WrittenSpan.ToArray();
    }

    private byte[]? Wrong(string error)
    {
        _errors.Add(error);
        return null;
    }

    private static string Join(string path, string name) => path.Length == 0 ? name : $"{path}.{name}";

    private static byte[] Pairs(SortedDictionary<string, byte[]> pairs)
    {
        var output = new ArrayBufferWriter<byte>();
        var writer = new MsgPackWriter(output);
        writer.WriteMapHeader(pairs.Count);
        foreach (var (key, value) in pairs)
        {
            writer.WriteString(key);
            output.Write(value);
        }

        return output.WrittenSpan.ToArray();
    }
}
