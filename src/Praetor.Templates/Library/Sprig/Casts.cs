using Praetor.Foundation.Text;
using Praetor.Templates.Printing;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Sprig;

/// <summary>Sprig's conversions of arguments. A value that cannot be converted to a number becomes 0.</summary>
internal static class Casts
{
    public static string Text(object? value) => value as string ?? GoFormat.Sprint([value]);

    /// <summary>Converts the elements of a list, or a single value, to strings. Nil values are skipped.</summary>
    public static IEnumerable<string> Texts(object? value) =>
        ((value as GoList)?.Items ?? [value]).OfType<object>().Select(Text);

    public static long Integer(object? value) =>
        ToPlain(value) switch
        {
            string text => ParseInteger(text),
            double number => Math.Abs(number) < long.MaxValue ? (long)number : long.MinValue,
            true => 1,
            var other => unchecked((long)(GoValues.ToInteger(other) ?? 0)),
        };

    public static double Real(object? value) =>
        ToPlain(value) switch
        {
            string text => GoNumber.ParseFloat(text, out var number) == GoNumberFault.None ? number : 0,
            double number => number,
            true => 1,
            var other => (double)(GoValues.ToInteger(other) ?? 0),
        };

    /// <summary>The name of the value's kind in Go's reflect package.</summary>
    public static string GetKind(object? value) =>
        value is null
            ? "invalid"
            : GoValues.GetGoType(value) switch
            {
                { Kind: GoKind.List } => "slice",
                { Kind: GoKind.Map } => "map",
                { Kind: GoKind.Struct } => "struct",
                { Kind: GoKind.Pointer } => "ptr",
                { Kind: GoKind.Channel } => "chan",
                var scalar => (scalar.Underlying ?? scalar).Name,
            };

    private static object? ToPlain(object? value) =>
        value is GoNamed named && named.Type == TimeValues.DurationType ? null : GoValues.ToScalar(value);

    /// <summary>Parses a Go integer literal, which may end in a point and zeros. Returns 0 for invalid text.</summary>
    private static long ParseInteger(string text)
    {
        var groups = (text.EndsWith('0') && text.TrimEnd('0') is [.. var whole, '.'] ? whole : text).Split('_');
        return
            !groups.Any(static it => it is "" or "+" or "-")
            && GoNumber.ParseInteger(string.Concat(groups), out var number) == GoNumberFault.None
            ? number
            : 0;
    }
}
