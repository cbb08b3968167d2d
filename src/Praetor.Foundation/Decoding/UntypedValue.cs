using System.Globalization;
using Praetor.Foundation.Hcl;

namespace Praetor.Foundation.Decoding;

/// <summary>
/// Converts values without a declared type to plain ones: text, numbers, booleans, lists and sorted maps.
/// </summary>
public static class UntypedValue
{
    /// <summary>A block of HCL, which is a list of one object, becomes that object.</summary>
    public static object? From(ValueNode? node) =>
        node switch
        {
            TextNode text => text.Text,
            TruthNode truth => truth.Value,
            NumberNode { Whole: { } whole } => whole,
            NumberNode number => number.Value,
            ListNode { IsBlocks: true, Items: [var only] } => From(only),
            ListNode list => list.Items.Select(From).ToList(),
            ObjectNode value => Map(value),
            _ => null,
        };

    /// <summary>The members of an object.</summary>
    public static SortedList<string, object?> Map(ObjectNode value)
    {
        var map = new SortedList<string, object?>(StringComparer.Ordinal);
        // Inserting in sorted order avoids moving elements. The sort is stable, so the last duplicate key still wins.
        foreach (var entry in value.Entries.OrderBy(static it => it.Key, StringComparer.Ordinal))
        {
            map[entry.Key] = From(entry.Value);
        }

        return map;
    }

    /// <summary>
    /// The reverse of <see cref="Map"/>, for <see cref="WeakDecoder"/>. The members keep their order.
    /// </summary>
    public static ObjectNode ToObject(IEnumerable<KeyValuePair<string, object?>> map) =>
        new(default, [.. map.Select(static pair => new ObjectEntry(pair.Key, default, ToNode(pair.Value)))]);

    private static ValueNode ToNode(object? value) =>
        value switch
        {
            string text => new TextNode(default, text),
            bool truth => new TruthNode(default, truth),
            long or ulong or double => new NumberNode(
                default,
                Convert.ToDouble(value, CultureInfo.InvariantCulture),
                value as long?
            ),
            IReadOnlyDictionary<string, object?> map => ToObject(map),
            IReadOnlyList<object?> list => new ListNode(default, [.. list.Select(ToNode)]),
            _ => new NullNode(default),
        };
}
