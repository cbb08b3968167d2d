using System.Text;
using Praetor.Templates.Library.Times;
using Praetor.Templates.Printing;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Formats;

/// <summary>
/// Writes TOML (https://toml.io/en/v1.0.0) in the layout of BurntSushi's encoder: plain values first, then indented
/// tables.
/// </summary>
internal sealed class TomlPrinter
{
    private readonly StringBuilder _output = new();
    private readonly ValueWalk _walk = new();

    /// <summary>
    /// Formats a map or struct as a document without leading or trailing white space. Nil members are omitted.
    /// </summary>
    /// <exception cref="TemplateException">TOML cannot represent the value, or the value is too large.</exception>
    public static string Format(object? value)
    {
        var printer = new TomlPrinter();
        printer.PrintTable(
            IsTable(value) ? value : throw new TemplateException("toml: top-level values must be Go maps or structs"),
            []
        );
        return printer._output.ToString().Trim();
    }

    private static bool IsTable(object? value) => DocumentValues.ToPlain(value) is GoMap or GoStruct;

    private static bool HasHeader(object? value) =>
        IsTable(value) || (value is GoList { Items: [_, ..] items } && items.All(IsTable));

    private static IEnumerable<(string Key, object? Value)> ListMembers(object? table)
    {
        IEnumerable<(string Name, object? Value)> members = table switch
        {
            GoStruct record => record.Type.Fields.Select(static it => it.Name).Zip(record.Values),
            GoMap { Type.Key.Kind: GoKind.String } map => map.Entries.Select(static it =>
                (GoFormat.ToText(it.Key), it.Value)
            ),
            _ => throw new TemplateException("toml: cannot encode a map with non-string key type"),
        };
        return members
            .Where(static it => it.Value is not (null or GoObject { IsNil: true }))
            .OrderBy(static it => HasHeader(it.Value))
            .Select(static it => (FormatKey(it.Name), it.Value));
    }

    private static string FormatKey(string name) =>
        name.Length > 0 && name.All(static it => char.IsAsciiLetterOrDigit(it) || it is '_' or '-')
            ? name
            : Quoted(name);

    private static string Quoted(string text)
    {
        var quoted = new StringBuilder("\"");
        for (var at = 0; at < text.Length; at++)
        {
            quoted.AppendBounded(
                text[at] == '\x7f' ? @"\u007f" : JsonPrinter.FindEscape(text[at]) ?? text.AsSpan(at, 1)
            );
        }

        return quoted.Append('"').ToString();
    }

    private static string ScalarText(object? value) =>
        value switch
        {
            null => throw new TemplateException("toml: cannot encode array with nil element"),
            string text => Quoted(text),
            Moment time => TimeLayout.Format(time, TimeLayout.Rfc3339),
            double.NaN => "nan",
            double.PositiveInfinity => "+inf",
            double.NegativeInfinity => "-inf",
            double number => (double.IsNegative(number) ? "-" : "")
                + ExactDecimal.FromDouble(Math.Abs(number)).WithPoint(),
            GoObject other => throw new TemplateException($"unsupported type: {other.Type}"),
            _ => GoFormat.ToText(value),
        };

    private void PrintTable(object? table, string[] path)
    {
        using var level = _walk.Enter();
        var indent = new string(' ', 2 * path.Length);
        foreach (var (key, value) in ListMembers(table))
        {
            if (!HasHeader(value))
            {
                _output.Append(indent).Append(key).Append(" = ");
                PrintInline(value);
                _output.Append('\n');
                continue;
            }

            string[] inner = [.. path, key];
            var header = GoStrings.Join(".", inner);
            foreach (var item in (value as GoList)?.Items ?? [value])
            {
                _output.Append(value is GoList || path.Length == 0 ? "\n" : "").Append(indent);
                _output.AppendBounded(value is GoList ? $"[[{header}]]\n" : $"[{header}]\n");
                PrintTable(item, inner);
            }
        }
    }

    private void PrintInline(object? value)
    {
        using var level = _walk.Enter();
        if (value is GoList list)
        {
            PrintAll('[', list.Items.Select(static it => ("", it)), ']');
        }
        else if (IsTable(value))
        {
            PrintAll('{', ListMembers(value).Select(static it => (it.Key + " = ", it.Value)), '}');
        }
        else
        {
            _output.AppendBounded(ScalarText(DocumentValues.ToPlain(value)));
        }
    }

    private void PrintAll(char opening, IEnumerable<(string Label, object? Value)> members, char closing)
    {
        var separator = "";
        _output.Append(opening);
        foreach (var (label, value) in members)
        {
            _output.Append(separator).AppendBounded(label);
            PrintInline(value);
            separator = ", ";
        }

        _output.Append(closing);
    }
}
