using System.Text;
using Praetor.Templates.Values;

namespace Praetor.Templates.Printing;

/// <summary>Prints the values of templates as Go's fmt package does: https://pkg.go.dev/fmt.</summary>
/// <remarks>
/// Each method throws a <see cref="TemplateException"/> for a value that is too long or contains itself.
/// </remarks>
public static class GoFormat
{
    /// <summary>What an action prints for nil and for a missing value.</summary>
    public const string NoValue = "<no value>";

    /// <summary>
    /// Formats a value as the action <c>{{.}}</c> does. This is like <c>%v</c>, but a pointer is printed as the struct
    /// that it points to.
    /// </summary>
    public static string ToText(object? value) =>
        value switch
        {
            null => NoValue,
            string text => text,
            GoStruct { IsNil: false, Type: { Kind: GoKind.Pointer } type } when type.Methods?.Find("String") is null =>
                Sprint([value])[1..],
            _ => Sprint([value]),
        };

    /// <summary>
    /// Formats each value with <c>%v</c>, and puts a space between two values if neither is a string.
    /// </summary>
    public static string Sprint(IReadOnlyList<object?> values)
    {
        var output = new StringBuilder();
        for (var at = 0; at < values.Count; at++)
        {
            var isSpaced =
                at > 0
                && GoValues.ToScalar(values[at - 1]) is not string
                && GoValues.ToScalar(values[at]) is not string;
            new ValuePrinter(output.Append(isSpaced ? " " : ""), Directive.Plain).Print(values[at]);
        }

        return output.ToString();
    }

    /// <summary>Each value as <c>%v</c>, with spaces between them and a line feed at the end.</summary>
    public static string Sprintln(IReadOnlyList<object?> values)
    {
        var output = new StringBuilder();
        for (var at = 0; at < values.Count; at++)
        {
            new ValuePrinter(output.Append(at > 0 ? " " : ""), Directive.Plain).Print(values[at]);
        }

        return output.Append('\n').ToString();
    }

    /// <summary>
    /// Formats the values as <c>printf</c> does. An invalid directive does not throw, but prints a marker such as
    /// <c>%!d(string=a)</c>.
    /// </summary>
    public static string Sprintf(string format, IReadOnlyList<object?> values) =>
        new FormatReader(format, values).Print();
}
