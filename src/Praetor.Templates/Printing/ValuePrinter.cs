using System.Text;
using Praetor.Templates.Values;

namespace Praetor.Templates.Printing;

/// <summary>
/// Prints one value by one directive. The directive applies to each element of a list, map or struct.
/// </summary>
internal sealed class ValuePrinter(StringBuilder output, Directive directive)
{
    // This limit is deeper than handwritten JSON or YAML. It stops the recursion for a map that contains itself.
    private const int DepthMax = 200;

    // Go prints the address of a pointer inside another value. A constant one keeps the output of a template the same
    // from run to run.
    public const string Address = "0xc000000000";

    private int _depth;

    public void Print(object? value)
    {
        if (++_depth > DepthMax)
        {
            throw new TemplateException($"exceeded maximum depth of a printed value ({DepthMax})");
        }

        if (value is null)
        {
            PrintNil();
        }
        else if (directive.Verb.Value == 'T')
        {
            output.Append(StringText.Format(GoValues.GetGoType(value).Name, directive with { Verb = new Rune('s') }));
        }
        else if (CallStringMethod(value) is null && GoValues.ToScalar(value) is GoObject composite)
        {
            PrintComposite(composite);
        }
        else
        {
            output.Append(ScalarText(CallStringMethod(value) ?? GoValues.ToScalar(value)) ?? WrongVerb(value));
        }

        GoValues.CheckLength(output.Length);
        _depth--;
    }

    private void PrintNil() =>
        output.Append(
            _depth > 1 ? (directive.IsGoSyntax ? "interface {}(nil)" : "<nil>")
            : directive.Verb.Value is 'v' or 'T' ? directive.Pad("<nil>")
            : $"%!{directive.Verb}(<nil>)"
        );

    /// <summary>
    /// Calls the value's <c>String</c> method. Returns null if there is no such method, or if the verb does not apply
    /// to strings.
    /// </summary>
    private string? CallStringMethod(object value) =>
        value is GoObject { Type.Methods: { } methods } and not GoStruct { IsNil: true }
        && directive is { IsGoSyntax: false, Verb.Value: 'v' or 's' or 'q' or 'x' or 'X' }
            ? methods.Find("String")?.Body(null!, [value]) as string // Such a method executes no template.
            : null;

    /// <summary>Returns null if the verb does not apply to this value.</summary>
    private string? ScalarText(object? value) =>
        value switch
        {
            string text => StringText.Format(text, directive),
            bool truth => directive.Verb.Value is 't' or 'v' ? directive.Pad(truth ? "true" : "false") : null,
            double number => FloatText.Format(number, directive),
            _ => IntegerText.Format(GoValues.ToInteger(value) ?? 0, isUnsigned: value is byte or ulong, directive),
        };

    private string WrongVerb(object value)
    {
        // Use the type's own verb, because the flags have a different meaning with %v.
        var verb = GoValues.GetGoType(value).Kind switch
        {
            GoKind.String => 's',
            GoKind.Bool => 't',
            GoKind.Float => 'g',
            _ => 'd',
        };
        var plain = new ValuePrinter(output, directive with { Verb = new Rune(verb) });
        return $"%!{directive.Verb}({GoValues.GetGoType(value)}={plain.ScalarText(GoValues.ToScalar(value))})";
    }

    private void PrintComposite(GoObject value)
    {
        var isSource = directive.IsGoSyntax;
        switch (value)
        {
            case GoList or GoMap when isSource && value.IsNil:
                output.Append(value.Type.Name).Append("(nil)");
                break;
            case GoList list:
                PrintAll(isSource ? $"{list.Type}{{" : "[", list.Items, Print, isSource ? '}' : ']');
                break;
            case GoMap map:
                PrintAll(isSource ? $"{map.Type}{{" : "map[", map.Entries, PrintEntry, isSource ? '}' : ']');
                break;
            case GoStruct { IsNil: true }:
                output.Append(isSource ? $"({value.Type})(nil)" : directive.Pad("<nil>"));
                break;
            case GoChannel:
            case { Type.Kind: GoKind.Pointer } when _depth > 1:
                output.Append(Address);
                break;
            default:
                var opening =
                    (value.Type.Kind == GoKind.Pointer ? "&" : "") + (isSource ? value.Type.Name.TrimStart('*') : "");
                PrintAll(opening + "{", value.Type.Fields.Zip((value as GoStruct)?.Values ?? []), PrintField, '}');
                break;
        }
    }

    private void PrintEntry(KeyValuePair<object, object?> entry)
    {
        Print(entry.Key);
        output.Append(':');
        Print(entry.Value);
    }

    private void PrintField((GoField Field, object? Value) member)
    {
        var hasName = directive.Verb.Value == 'v' && (directive.Has('+') || directive.Has('#'));
        output.Append(hasName ? member.Field.Name + ":" : "");
        Print(member.Value);
    }

    private void PrintAll<T>(string opening, IEnumerable<T> items, Action<T> print, char closing)
    {
        output.Append(opening);
        var separator = "";
        foreach (var item in items)
        {
            output.Append(separator);
            print(item);
            separator = directive.IsGoSyntax ? ", " : " ";
        }

        output.Append(closing);
    }
}
