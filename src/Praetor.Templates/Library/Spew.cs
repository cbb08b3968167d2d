using System.Buffers;
using System.Globalization;
using System.Text;
using Praetor.Foundation.Text;
using Praetor.Templates.Printing;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library;

/// <summary>
/// Debugging text in the form of the go-spew library: https://pkg.go.dev/github.com/davecgh/go-spew/spew.
/// </summary>
/// <remarks>
/// Each method throws a <see cref="TemplateException"/> for a value that is too large or contains itself.
/// </remarks>
public sealed class Spew
{
    private static readonly SearchValues<char> BeforeVerb = SearchValues.Create("+-# .0123456789");

    private readonly StringBuilder _output = new();
    private readonly ValueWalk _walk = new();

    private Spew() { }

    /// <summary>
    /// Prints each value with its types and lengths, one element per line. A line feed follows each value.
    /// </summary>
    public static string Dump(object?[] values)
    {
        var spew = new Spew();
        foreach (var value in values)
        {
            spew.Dump(value, "\n");
            spew._output.Append('\n');
        }

        return spew._output.ToString();
    }

    /// <summary>As <c>printf</c>, but <c>%v</c> follows pointers, and <c>%#v</c> puts types before values.</summary>
    public static string Format(string format, object?[] values)
    {
        var (plain, arguments) = (format.ToCharArray(), values.ToArray());
        for (int at = 0, next = 0; next < values.Length && (at = format.IndexOf('%', at) + 1) > 0; at++)
        {
            var length = format.AsSpan(at).IndexOfAnyExcept(BeforeVerb);
            if (length < 0)
            {
                break;
            }

            var flags = format.Substring(at, length);
            at += length;
            if (format[at] == 'v')
            {
                var spew = new Spew();
                spew.Inline(values[next], isTyped: true, flags);

                // Width and precision must be ignored, so overwrite them with minus flags, which have no effect.
                plain.AsSpan(at - length, length).Fill('-');
                (plain[at], arguments[next]) = ('s', spew._output.ToString());
            }

            next += format[at] == '%' ? 0 : 1;
        }

        return GoFormat.Sprintf(new string(plain), arguments);
    }

    private static bool HasMembers(GoObject value) =>
        value is GoList or GoMap or GoStruct && !value.IsNil && value.Type.Methods?.Find("String") is null;

    private static string FormatValue(object? value) =>
        value is GoObject { IsNil: true } ? "<nil>" : GoFormat.Sprint([value]);

    /// <summary>Lists the members of a value. Key is set only for a map, and Field only for a struct.</summary>
    private static IEnumerable<(object? Key, GoField? Field, object? Value)> ListMembers(GoObject value) =>
        value switch
        {
            GoList list => list.Items.Select(static it => ((object?)null, (GoField?)null, it)),
            GoMap map => map.Entries.Select(static it => ((object?)it.Key, (GoField?)null, it.Value)),
            _ => value.Type.Fields.Zip(
                ((GoStruct)value).Values,
                static (field, it) => ((object?)null, (GoField?)field, it)
            ),
        };

    private void Dump(object? value, string lineBreak)
    {
        using var level = _walk.Enter();
        var type = value is null ? GoType.Any : GoValues.GetGoType(value);
        var length = GoValues.ToScalar(value) is string or GoList or GoMap ? Functions.Indexing.Length(value) : 0;
        _output.AppendBounded($"({type})");
        _output.Append(
            type.Kind != GoKind.Pointer ? " "
            : value is GoObject { IsNil: true } ? "("
            : $"({ValuePrinter.Address})("
        );
        if (length > 0)
        {
            _output.Append(CultureInfo.InvariantCulture, $"(len={length}{(value is GoList ? $" cap={length}" : "")}) ");
        }

        if (value is GoObject composite && HasMembers(composite))
        {
            DumpMembers(composite, lineBreak);
        }
        else
        {
            var isQuoted = type.Kind == GoKind.String && type.Methods?.Find("String") is null;
            _output.AppendBounded(isQuoted ? GoQuote.QuoteWhole(FormatValue(value)) : FormatValue(value));
        }

        _output.Append(type.Kind == GoKind.Pointer ? ")" : "");
    }

    private void DumpMembers(GoObject composite, string lineBreak)
    {
        var (separator, inner) = ("", lineBreak + " ");
        _output.Append('{');
        foreach (var (key, field, value) in ListMembers(composite))
        {
            _output.Append(separator).Append(inner).Append(field?.Name);
            if (key is not null)
            {
                Dump(key, inner);
            }

            _output.Append(composite is GoList ? "" : ": ");
            Dump(value, inner);
            separator = ",";
        }

        _output.Append(lineBreak).Append('}');
    }

    private void Inline(object? value, bool isTyped, string flags)
    {
        using var level = _walk.Enter();
        var type = value is null ? GoType.Any : GoValues.GetGoType(value);
        var (showsTypes, showsAddresses) = (flags.Contains('#'), flags.Contains('+'));
        var isPointer = value is GoObject { IsNil: false, Type.Kind: GoKind.Pointer };
        _output.Append(
            showsTypes && isTyped ? $"({type})"
            : isPointer ? "<*>"
            : ""
        );
        _output.Append(isPointer && showsAddresses ? $"({ValuePrinter.Address})" : "");
        if (value is not GoObject composite || !HasMembers(composite))
        {
            _output.AppendBounded(FormatValue(value));
            return;
        }

        var separator = "";
        _output.Append(
            composite is GoList ? "["
            : composite is GoMap ? "map["
            : "{"
        );
        foreach (var (key, field, member) in ListMembers(composite))
        {
            _output
                .Append(separator)
                .Append(field is not null && (showsTypes || showsAddresses) ? field.Name + ":" : "");
            if (key is not null)
            {
                Inline(key, type.Key == GoType.Any, flags);
                _output.Append(':');
            }

            Inline(member, field is not null || type.Element == GoType.Any, flags);
            separator = " ";
        }

        _output.Append(composite is GoStruct ? '}' : ']');
    }
}
