using System.Globalization;
using System.Text;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Templates.Printing;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Formats;

/// <summary>Writes one value as Go's encoding/json does: https://pkg.go.dev/encoding/json#Marshal.</summary>
internal sealed class JsonPrinter(bool isPretty, bool escapesHtml)
{
    private readonly StringBuilder _output = new();
    private readonly ValueWalk _walk = new();
    private int _depth;

    public string Format(object? value)
    {
        try
        {
            Print(value);
            return _output.ToString();
        }
        catch (JsonFormatException failure)
        {
            throw new TemplateException(failure.Message);
        }
    }

    /// <summary>The escapes that JSON and TOML share; null for any other character.</summary>
    public static string? FindEscape(char character) =>
        character switch
        {
            '"' => "\\\"",
            '\\' => @"\\",
            '\n' => @"\n",
            '\r' => @"\r",
            '\t' => @"\t",
            '\b' => @"\b",
            '\f' => @"\f",
            < ' ' => FormatUnicodeEscape(character),
            _ => null,
        };

    private static string FormatUnicodeEscape(char character) =>
        string.Create(CultureInfo.InvariantCulture, $"\\u{(int)character:x4}");

    private void Print(object? value)
    {
        using var level = _walk.Enter();
        switch (value is GoObject { Type.JsonForm: not null } ? value : GoValues.ToScalar(value))
        {
            case GoObject { Type.JsonForm: { } form } own and not GoStruct { IsNil: true }:
                Print(form(own));
                break;
            case GoMap { Type.Key.Kind: not (GoKind.String or GoKind.Signed or GoKind.Unsigned) } or GoChannel:
                throw new TemplateException(GoFormat.Sprintf("json: unsupported type: %T", [value]));
            case null or GoObject { IsNil: true }:
                _output.Append("null");
                break;
            case string digits when value is GoNamed number && number.Type == JsonValues.NumberType:
                _output.AppendBounded(digits);
                break;
            case string text:
                PrintText(text);
                break;
            case double number:
                _output.Append(JsonNumber.Format(number));
                break;
            case GoList list:
                PrintAll('[', list.Items.Select(static it => ((string?)null, it)), ']');
                break;
            case GoMap map:
                var members = map.Entries.Select(static it =>
                    (Name: GoFormat.ToText(GoValues.ToScalar(it.Key)), it.Value)
                );
                PrintAll(
                    '{',
                    members
                        .OrderBy(static it => it.Name, GoValues.KeyOrder)
                        .Select(static it => ((string?)it.Name, it.Value)),
                    '}'
                );
                break;
            case GoObject record:
                PrintAll(
                    '{',
                    record.Type.Fields.Select(static string? (it) => it.Name).Zip((record as GoStruct)?.Values ?? []),
                    '}'
                );
                break;
            case var scalar:
                _output.Append(GoFormat.ToText(scalar));
                break;
        }
    }

    private void PrintAll(char opening, IEnumerable<(string? Name, object? Value)> members, char closing)
    {
        _output.Append(opening);
        _depth++;
        var isEmpty = true;
        foreach (var (name, value) in members)
        {
            _output.AppendBounded(isEmpty ? "" : ",");
            isEmpty = false;
            BreakLine();
            if (name is not null)
            {
                PrintText(name);
                _output.Append(isPretty ? ": " : ":");
            }

            Print(value);
        }

        _depth--;
        if (!isEmpty)
        {
            BreakLine();
        }

        _output.Append(closing);
    }

    private void BreakLine() => _ = isPretty ? _output.Append('\n').Append(' ', 2 * _depth) : _output;

    private void PrintText(string text)
    {
        _output.Append('"');
        for (var at = 0; at < text.Length; at++)
        {
            var character = text[at];
            var escape = character switch
            {
                '<' or '>' or '&' when escapesHtml => FormatUnicodeEscape(character),
                '\u2028' or '\u2029' => FormatUnicodeEscape(character),
                _ when GoString.EscapedByte(character) is not null
                        && (at == 0 || !char.IsHighSurrogate(text[at - 1])) => @"\ufffd",
                _ => FindEscape(character),
            };
            _output.AppendBounded(escape ?? text.AsSpan(at, 1));
        }

        _output.Append('"');
    }
}
