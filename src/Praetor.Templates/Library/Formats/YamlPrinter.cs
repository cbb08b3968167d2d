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

    /// <summary>One document, without white space at its ends.</summary>
    /// <exception cref="TemplateException">YAML cannot say the value, or it is too large.</exception>
    public static string TextOf(object? value)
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

        // The emitter leaves a tab in double quotes as it is, and marks the beginning of a document that is an empty
        // string.
        return value is "" ? "\"\"" : output.Replace("\t", @"\t").ToString().Trim();
    }

    private static Scalar ScalarOf(string text)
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

        var style = StyleOf(text);
        return new Scalar(default, default, text, NeedsEscapes(text) ? ScalarStyle.DoubleQuoted : style, true, true);
    }

    private static ScalarStyle StyleOf(string text)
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

    // The emitter would write these in a literal block too, where Go does not. Its block for a single line feed is an
    // empty string.
    private static bool NeedsEscapes(string text) =>
        text.Any(static it => (char.IsControl(it) && it != '\n') || char.IsSurrogate(it) || it == '\ufeff')
        || text == "\n"
        || text.Contains(" \n", StringComparison.Ordinal)
        || (text.EndsWith(' ') && text.Contains('\n'));

    // The emitter finds these too, but then prefers double quotes for a text with an apostrophe.
    private static bool HasIndicator(string text) =>
        "#,[]{}&*!|>'\"%@` ".Contains(text[0])
        || text is ['-' or '?', ' ', ..] or ['-', '-', '-', ..] or ['.', '.', '.', ..] or [.., ' ' or ':']
        || text.Contains(": ", StringComparison.Ordinal)
        || text.Contains(" #", StringComparison.Ordinal);

    private static string PlainTextOf(object? value) =>
        value switch
        {
            null => "null",
            Moment time => TimeLayout.Format(time, TimeLayout.Rfc3339),
            double.NaN => ".nan",
            double.PositiveInfinity => ".inf",
            double.NegativeInfinity => "-.inf",
            GoObject other => throw new TemplateException($"cannot marshal type: {other.Type}"),
            _ => GoFormat.TextOf(value),
        };

    private void Print(object? value)
    {
        using var level = _walk.Enter();
        GoValues.CheckLength(output.Length);
        switch (DocumentValues.PlainOf(value))
        {
            case string text:
                emitter.Emit(ScalarOf(text));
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
                emitter.Emit(new Scalar(default, default, PlainTextOf(scalar), ScalarStyle.Plain, true, true));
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
