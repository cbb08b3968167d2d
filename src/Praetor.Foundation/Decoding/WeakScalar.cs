using System.Buffers;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Foundation.Decoding;

/// <summary>Converts scalars to the expected type, or reports Go's error message.</summary>
internal static class WeakScalar
{
    /// <summary>The value in msgpack; null if there is an error.</summary>
    public static byte[]? Encode(ValueNode node, ValueShape shape, string path, out string error)
    {
        error = "";
        switch (shape)
        {
            case TextShape when ToText(node) is { } text:
                return Encode(text, static (ref writer, value) => writer.WriteString(value));
            case BooleanShape when node is TruthNode or NumberNode or TextNode:
                return ToBoolean(node, path, ref error) is { } boolean
                    ? Encode(boolean, static (ref writer, value) => writer.WriteBoolean(value))
                    : null;
            case RealShape when node is TruthNode or NumberNode or TextNode:
                return ToReal(node, path, ref error) is { } real
                    ? Encode(real, static (ref writer, value) => writer.WriteDouble(value))
                    : null;
            case DurationShape when node is TextNode text:
                if (GoDuration.TryParse(text.Text, out var duration, out var fault))
                {
                    return Encode(duration, static (ref writer, value) => writer.WriteDuration(value));
                }

                error = $"error decoding '{path}': {fault}";
                return null;
            case DurationShape:
                return Encode(node, ValueShape.Whole(long.MinValue, long.MaxValue), path, out error);
            case TimeShape when node is TextNode text && GoTime.TryParse(text.Text, out var time):
                return Encode(time, static (ref writer, value) => writer.WriteTime(value));
            case WholeShape whole when node is TruthNode or NumberNode or TextNode:
                return ToWhole(node, whole, path, ref error) is { } number
                    ? Encode(number, static (ref writer, value) => writer.WriteInt64(value))
                    : null;
            default:
                error =
                    $"'{path}' expected type '{GetGoType(shape)}', got unconvertible type '{node.GoType}', value: '{GoValue.Show(node)}'";
                return null;
        }
    }

    public static byte[] Encode<T>(T value, MsgPackWrite<T> write)
    {
        var output = new ArrayBufferWriter<byte>(16);
        var writer = new MsgPackWriter(output);
        write(ref writer, value);
        return output.WrittenSpan.ToArray();
    }

    private static string? ToText(ValueNode node) =>
        node switch
        {
            { Literal: { } written } => written,
            TruthNode truth => truth.Value ? "1" : "0",
            NumberNode { Whole: null, Value: var real } when double.IsFinite(real) => JsonNumber.Format(real),
            TextNode or NumberNode => GoValue.Show(node),
            _ => null,
        };

    private static bool? ToBoolean(ValueNode node, string path, ref string error)
    {
        if (node is not TextNode { Text: var text })
        {
            return node is TruthNode { Value: true } || (node is NumberNode number && number.Value != 0);
        }

        var fault = GoNumber.ParseBool(text, out var value);
        if (fault == GoNumberFault.None || text.Length == 0)
        {
            return value;
        }

        error = $"cannot parse '{path}' as bool: {GoNumber.Describe("ParseBool", text, fault)}";
        return null;
    }

    private static double? ToReal(ValueNode node, string path, ref string error)
    {
        if (node is not TextNode { Text: var text })
        {
            return node is NumberNode number ? number.Value
                : ((TruthNode)node).Value ? 1
                : 0;
        }

        var fault = GoNumber.ParseFloat(text, out var value);
        if (fault == GoNumberFault.None)
        {
            return value;
        }

        error = $"cannot parse '{path}' as float: {GoNumber.Describe("ParseFloat", text, fault)}";
        return null;
    }

    /// <summary>A fraction is cut off. Numbers above 2^53 have lost digits in JSON already.</summary>
    private static long? ToWhole(ValueNode node, WholeShape shape, string path, ref string error)
    {
        var value = node is TruthNode { Value: true } ? 1L : 0L;
        if (
            node is TextNode { Text: var text }
            && GoNumber.ParseInteger(text, out value) is var fault and not GoNumberFault.None
        )
        {
            error = $"cannot parse '{path}' as {shape.GoType}: {GoNumber.Describe("ParseInt", text, fault)}";
            return null;
        }

        if (node is NumberNode number)
        {
            value = number.Whole ?? (long)number.Value;
        }

        if (value >= shape.Min && (value < 0 || (ulong)value <= shape.Max))
        {
            return value;
        }

        error = $"cannot parse '{path}', {GoValue.Show(node)} overflows {shape.GoType}";
        return null;
    }

    private static string GetGoType(ValueShape shape) =>
        shape switch
        {
            TextShape => "string",
            BooleanShape => "bool",
            RealShape => "float64",
            TimeShape => "time.Time",
            _ => ((WholeShape)shape).GoType,
        };
}
