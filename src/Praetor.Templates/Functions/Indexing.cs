using Praetor.Foundation.Text;
using Praetor.Templates.Values;

namespace Praetor.Templates.Functions;

/// <summary>The functions <c>len</c>, <c>index</c> and <c>slice</c>. For a string they count bytes.</summary>
internal static class Indexing
{
    public static int Length(object? value) =>
        GoValues.ToScalar(value) switch
        {
            null or GoStruct { IsNil: true } => throw new TemplateException("len of nil pointer"),
            string text => GoString.Length(text),
            GoList list => list.Items.Count,
            GoMap map => map.Entries.Count,
            GoChannel => 0,
            _ => throw new TemplateException($"len of type {GoValues.GetGoType(value!)}"), // Null was handled above.
        };

    /// <summary>
    /// Each index is applied to the result of the one before it. A missing key gives the zero value of the map's
    /// elements.
    /// </summary>
    public static object? Index(object? value, object?[] indexes) =>
        value is null
            ? throw new TemplateException("index of untyped nil")
            : indexes.Aggregate<object?, object?>(value, GetItem);

    /// <summary>
    /// Evaluates <c>x[:]</c>, <c>x[a:]</c>, <c>x[a:b]</c> or <c>x[a:b:c]</c>, depending on the number of indexes.
    /// </summary>
    public static object Slice(object? value, object?[] indexes)
    {
        var scalar = GoValues.ToScalar(value ?? throw new TemplateException("slice of untyped nil"));
        if (indexes.Length > 3)
        {
            throw new TemplateException($"too many slice indexes: {indexes.Length}");
        }

        if (scalar is not (string or GoList))
        {
            throw new TemplateException($"can't slice item of type {GoValues.GetGoType(value)}");
        }

        if (scalar is string && indexes.Length == 3)
        {
            throw new TemplateException("cannot 3-index slice a string");
        }

        var length = Length(value);
        int[] bounds = [0, length, length];
        indexes.Select(index => ToPosition(index, length)).ToArray().CopyTo(bounds, 0);
        foreach (var (low, high) in bounds.Zip(bounds.Skip(1)).Where(static pair => pair.First > pair.Second))
        {
            throw new TemplateException($"invalid slice index: {low} > {high}");
        }

        return scalar is GoList list
            ? new GoList(list.Type, list.IsNil ? null : [.. list.Items.Take(bounds[0]..bounds[1])])
            : GoValues
                .GetGoType(value)
                .FromScalar(GoString.FromBytes(GoString.ToBytes((string)scalar!).AsSpan(bounds[0]..bounds[1]))); // Checked above.
    }

    private static object? GetItem(object? value, object? index) =>
        GoValues.ToScalar(value) switch
        {
            null or GoStruct { IsNil: true } => throw new TemplateException("index of nil pointer"),
            GoMap { Type: { Key: { } key, Element: { } element } } map => ConvertKey(index, key) is { } wanted
            && map.Entries.TryGetValue(wanted, out var item)
                ? item
                : element.Zero,
            GoList list => list.Items[ValidateItemPosition(index, list.Items.Count, "slice")],
            string text when GoString.ToBytes(text) is var bytes => bytes[
                ValidateItemPosition(index, bytes.Length, "string")
            ],
            _ => throw new TemplateException($"can't index item of type {GoValues.GetGoType(value!)}"), // Null was handled above.
        };

    private static object? ConvertKey(object? index, GoType key)
    {
        if (index is null)
        {
            return (key.CanBeNil ? null : throw new TemplateException($"value is nil; should be of type {key}"));
        }

        if (key.Accepts(GoValues.GetGoType(index)))
        {
            return index;
        }

        if (key.Kind is GoKind.Signed or GoKind.Unsigned && GoValues.ToInteger(index) is { } number)
        {
            return key.FromInteger(number);
        }

        throw new TemplateException($"value has type {GoValues.GetGoType(index)}; should be {key}");
    }

    /// <summary>Validates an index. Go has a separate error message for an index that equals the length.</summary>
    private static int ValidateItemPosition(object? index, int length, string kind) =>
        ToPosition(index, length) is var position && position < length
            ? position
            : throw new TemplateException($"reflect: {kind} index out of range");

    private static int ToPosition(object? index, int length) =>
        GoValues.ToInteger(index) switch
        {
            null => throw new TemplateException(
                $"cannot index slice/array with {(index is null ? "nil" : $"type {GoValues.GetGoType(index)}")}"
            ),
            { } position when position >= 0 && position <= length => (int)position,
            var position => throw new TemplateException(FormattableString.Invariant($"index out of range: {position}")),
        };
}
