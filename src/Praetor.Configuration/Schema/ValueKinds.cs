using System.Globalization;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Schema;

/// <summary>The kinds of values that keys have.</summary>
internal static class ValueKinds
{
    public static readonly ValueKind<bool> Bool = new BoolKind();
    public static readonly ValueKind<int> Integer = new IntegerKind();
    public static readonly ValueKind<long> Long = new LongKind();
    public static readonly ValueKind<ulong> Unsigned = new UnsignedKind();
    public static readonly ValueKind<double> Fraction = new FractionKind();
    public static readonly ValueKind<string> Text = new TextKind();
    public static readonly ValueKind<GoDuration> Duration = new DurationKind();
    public static readonly ValueKind<IReadOnlyList<string>> List = new ListKind();
    public static readonly ValueKind<IReadOnlyDictionary<string, string>> Map = new MapKind();
    public static readonly ValueKind<IReadOnlyDictionary<string, IReadOnlyList<string>>> Lists = new ListsKind();
    public static readonly ValueKind<ObjectNode> Opaque = new OpaqueKind();
    public static readonly ValueKind<IReadOnlyList<ObjectNode>> OpaqueList = new OpaqueListKind();

    /// <summary>The object itself, or the blocks of one name merged into one.</summary>
    public static ObjectNode? ReadObject(ValueNode node, string path, DecodeErrors errors)
    {
        switch (node)
        {
            case ObjectNode value:
                return value;
            case ListNode { Items.Count: > 0 } list when list.Items.All(item => item is ObjectNode):
                return list.Items.Cast<ObjectNode>().Aggregate(TreeMerge.Join);
            default:
                errors.Add($"'{path}' expected a map, got '{node.GoKind}'");
                return null;
        }
    }

    /// <summary>The objects of a list; a single object counts as a list of one.</summary>
    public static IReadOnlyList<ObjectNode>? Objects(ValueNode node, string path, DecodeErrors errors)
    {
        if (node is not ListNode list)
        {
            return node is ObjectNode only ? [only] : NotAList(node, path, errors);
        }

        var objects = new List<ObjectNode>();
        for (var at = 0; at < list.Items.Count; at++)
        {
            if (
                list.Items[at] is not NullNode
                && ReadObject(list.Items[at], $"{path}[{at.ToString(CultureInfo.InvariantCulture)}]", errors)
                    is { } item
            )
            {
                objects.Add(item);
            }
        }

        return objects;
    }

    /// <summary>Decodes a list of strings.</summary>
    public static List<string>? Strings(ValueNode node, string path, DecodeErrors errors)
    {
        if (node is NullNode)
        {
            return [];
        }

        if (node is not ListNode list)
        {
            NotAList(node, path, errors);
            return null;
        }

        var strings = new List<string>();
        for (var at = 0; at < list.Items.Count; at++)
        {
            strings.Add(ReadElement(list.Items[at], $"{path}[{at.ToString(CultureInfo.InvariantCulture)}]", errors));
        }

        return strings;
    }

    /// <summary>Decodes a string in a list or a map. As in Consul, null is an empty string there.</summary>
    public static string ReadElement(ValueNode node, string path, DecodeErrors errors) =>
        Text.Decode(node, path, errors) as string ?? "";

    private static IReadOnlyList<ObjectNode>? NotAList(ValueNode node, string path, DecodeErrors errors)
    {
        errors.Add($"'{path}': source data must be an array or slice, got {node.GoKind}");
        return null;
    }

    /// <summary>Records the error and returns null.</summary>
    public static object? Rejected(string error, DecodeErrors errors)
    {
        errors.Add(error);
        return null;
    }

    /// <summary>A fraction is cut off, as Consul's decoder does.</summary>
    public static long Whole(NumberNode number) => number.Whole ?? (long)number.Value;

    /// <summary>Records an overflow error and returns null.</summary>
    public static object? Overflow(NumberNode number, string goType, string path, DecodeErrors errors)
    {
        errors.Add($"cannot parse '{path}', {GoValue.Show(number)} overflows {goType}");
        return null;
    }
}
