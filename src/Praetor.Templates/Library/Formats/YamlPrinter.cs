using System.Globalization;
using System.Text;
using System.Text.Unicode;
using Praetor.Foundation.Text;
using Praetor.Templates.Library.Times;
using Praetor.Templates.Printing;
using Praetor.Templates.Values;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Praetor.Templates.Library.Formats;

/// <summary>Gives a value to YamlDotNet's emitter, with the styles and the order that Go's yaml.v2 chooses.</summary>
internal sealed class YamlPrinter(IEmitter emitter, StringBuilder output)
{
    private const int BinaryLineWidth = 70;

    private static readonly EmitterSettings Settings = EmitterSettings
        .Default.WithBestWidth(80)
        .WithMaxSimpleKeyLength(128)
        .WithNewLine("\n");

    private readonly ValueWalk _walk = new();

    /// <summary>Formats the value as one document without leading or trailing white space.</summary>
    /// <exception cref="TemplateException">YAML cannot represent the value, or the value is too large.</exception>
    public static string Format(object? value)
    {
        var output = new StringBuilder();
#pragma warning disable RS0030 // The emitter takes only a TextWriter; this one writes a string.
        using var writer = new StringWriter(output, CultureInfo.InvariantCulture);
#pragma warning restore RS0030
        var emitter = new Emitter(writer, Settings);
        emitter.Emit(new StreamStart());
        emitter.Emit(new DocumentStart());
        new YamlPrinter(emitter, output).Print(value);
        emitter.Emit(new DocumentEnd(isImplicit: true));

        // Correct two differences from Go: the emitter does not escape a tab inside double quotes, and it writes a
        // document start marker before an empty string.
        return value is "" ? "\"\"" : output.Replace("\t", @"\t").ToString().Trim();
    }

    private static Scalar ToScalar(string text)
    {
        var bytes = GoString.ToBytes(text);
        if (!Utf8.IsValid(bytes))
        {
            var digits = Convert.ToBase64String(bytes);
            var isLong = digits.Length >= BinaryLineWidth;
            var lines = isLong
                ? string.Concat(digits.Chunk(BinaryLineWidth).Select(static it => new string(it) + "\n"))
                : digits;
            return new Scalar(
                default,
                YamlReader.TagPrefix + "binary",
                lines,
                isLong ? ScalarStyle.Literal : ScalarStyle.Plain,
                false,
                false
            );
        }

        var style = ChooseStyle(text);
        return new Scalar(default, default, text, NeedsEscapes(text) ? ScalarStyle.DoubleQuoted : style, true, true);
    }

    private static ScalarStyle ChooseStyle(string text)
    {
        if (text.Contains('\n'))
        {
            return ScalarStyle.Literal;
        }

        if (YamlScalars.NeedsQuotes(text))
        {
            return ScalarStyle.DoubleQuoted;
        }

        if (HasIndicator(text))
        {
            return ScalarStyle.SingleQuoted;
        }

        return ScalarStyle.Plain;
    }

    // The emitter would write these strings as literal blocks, but Go quotes them. A single line feed is quoted because
    // the emitter's block for it reads back as an empty string.
    private static bool NeedsEscapes(string text) =>
        text.Any(static it => (char.IsControl(it) && it != '\n') || char.IsSurrogate(it) || it == '\ufeff')
        || text == "\n"
        || text.Contains(" \n", StringComparison.Ordinal)
        || (text.EndsWith(' ') && text.Contains('\n'));

    // The emitter also detects YAML indicators, but it chooses double quotes if the text contains an apostrophe.
    private static bool HasIndicator(string text) =>
        "#,[]{}&*!|>'\"%@` ".Contains(text[0])
        || text is ['-' or '?', ' ', ..] or ['-', '-', '-', ..] or ['.', '.', '.', ..] or [.., ' ' or ':']
        || text.Contains(": ", StringComparison.Ordinal)
        || text.Contains(" #", StringComparison.Ordinal);

    private static string FormatPlainText(object? value) =>
        value switch
        {
            null => "null",
            Moment time => TimeLayout.Format(time, TimeLayout.Rfc3339),
            double.NaN => ".nan",
            double.PositiveInfinity => ".inf",
            double.NegativeInfinity => "-.inf",
            GoObject other => throw new TemplateException($"cannot marshal type: {other.Type}"),
            _ => GoFormat.ToText(value),
        };

    private void Print(object? value)
    {
        using var level = _walk.Enter();
        GoValues.CheckLength(output.Length);
        switch (DocumentValues.ToPlain(value))
        {
            case string text:
                emitter.Emit(ToScalar(text));
                break;
            case GoList list:
                emitter.Emit(new SequenceStart(default, default, true, SequenceStyle.Block));
                foreach (var item in list.Items)
                {
                    Print(item);
                }

                emitter.Emit(new SequenceEnd());
                break;
            case GoMap map:
                PrintMap(
                    map.Entries.OrderBy(static it => it.Key, YamlKeyOrder.Comparer)
                        .Select(static it => (it.Key, it.Value))
                );
                break;
            case GoStruct record:
                PrintMap(record.Type.Fields.Select(static object (it) => NameCase.Lower(it.Name)).Zip(record.Values));
                break;
            case var scalar:
                emitter.Emit(new Scalar(default, default, FormatPlainText(scalar), ScalarStyle.Plain, true, true));
                break;
        }
    }

    private void PrintMap(IEnumerable<(object Key, object? Value)> entries)
    {
        emitter.Emit(new MappingStart(default, default, true, MappingStyle.Block));
        foreach (var (key, value) in entries)
        {
            Print(key);
            Print(value);
        }

        emitter.Emit(new MappingEnd());
    }
}
