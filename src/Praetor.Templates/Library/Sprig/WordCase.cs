using System.Globalization;
using System.Text;

namespace Praetor.Templates.Library.Sprig;

/// <summary>Sprig's case conversions. They have different rules for word boundaries.</summary>
internal static class WordCase
{
    private enum Kind
    {
        None,
        Connector,
        Punctuation,
        Upper,
        Lower,
        Number,
        Other,
    }

    public static string Title(string text) =>
        MapAfter(
            text,
            static (before, rune) =>
                (before.IsAscii ? !Rune.IsLetterOrDigit(before) && before.Value != '_' : Rune.IsWhiteSpace(before))
                    ? GoStrings.Title(rune)
                    : rune
        );

    public static string Untitle(string text) =>
        MapAfter(text, static (before, rune) => Rune.IsWhiteSpace(before) ? GoStrings.Lower(rune) : rune);

    public static string Swap(string text) =>
        MapAfter(
            text,
            static (before, rune) =>
                Rune.GetUnicodeCategory(rune) switch
                {
                    UnicodeCategory.UppercaseLetter or UnicodeCategory.TitlecaseLetter => GoStrings.Lower(rune),
                    UnicodeCategory.LowercaseLetter => Rune.IsWhiteSpace(before)
                        ? GoStrings.Title(rune)
                        : GoStrings.Upper(rune),
                    _ => rune,
                }
        );

    /// <summary>
    /// Capitalizes each word and removes the last hyphen, underscore or space between two words. Capitals that directly
    /// follow an initial capital become lower case. For example, <c>HTTP_server</c> becomes <c>HttpServer</c>.
    /// </summary>
    public static string Camel(string text)
    {
        var output = new StringBuilder();
        var (isFirst, hasWord, isInCapitals) = (true, false, false);
        foreach (var rune in text.EnumerateRunes())
        {
            if (Classify(rune) == Kind.Connector)
            {
                output.Append((char)rune.Value);
                isFirst = true;
                continue;
            }

            output.Length -= isFirst && hasWord ? 1 : 0;
            isInCapitals = (isFirst || isInCapitals) && Rune.IsUpper(rune);
            output.Append(
                isFirst ? GoStrings.Upper(rune)
                : isInCapitals ? GoStrings.Lower(rune)
                : rune
            );
            (isFirst, hasWord) = (false, true);
        }

        return output.ToString();
    }

    /// <summary>
    /// Converts to lower case and puts the connector between words. A number starts a word if lower-case letters follow
    /// it, and otherwise belongs to the previous word.
    /// </summary>
    public static string Separated(string text, char connector)
    {
        Rune[] runes = [.. text.EnumerateRunes()];
        Kind[] kinds = [.. runes.Select(Classify), Kind.None];
        var output = new StringBuilder();
        var isInNumberedWord = false;
        for (var at = 0; at < runes.Length; at++)
        {
            // A hyphen or underscore that follows other punctuation counts as punctuation.
            if (at > 0 && kinds[at - 1] == Kind.Punctuation && Rune.IsPunctuation(runes[at]))
            {
                kinds[at] = Kind.Punctuation;
            }

            if (at > 0 && BeginsWord(kinds, at, isInNumberedWord))
            {
                output.Append(connector);
            }

            isInNumberedWord = kinds[at] == Kind.Number || (isInNumberedWord && kinds[at] == Kind.Lower);
            _ = kinds[at] == Kind.Connector ? output.Append(connector) : output.Append(GoStrings.Lower(runes[at]));
        }

        return output.ToString();
    }

    private static bool BeginsWord(Kind[] kinds, int at, bool isInNumberedWord) =>
        (kinds[at - 1], kinds[at]) switch
        {
            (Kind.Connector or Kind.Punctuation, _) or (_, Kind.Connector or Kind.Punctuation) => false,
            (Kind.Upper, Kind.Upper) => kinds[at + 1] == Kind.Lower,
            (Kind.Upper or Kind.Number, Kind.Lower) => false,
            (_, Kind.Number) => !isInNumberedWord && kinds.Skip(at).First(static it => it != Kind.Number) == Kind.Lower,
            var (before, here) => before != here,
        };

    private static Kind Classify(Rune rune)
    {
        if (rune.Value is '-' or '_' || Rune.IsWhiteSpace(rune))
        {
            return Kind.Connector;
        }

        if (Rune.IsPunctuation(rune))
        {
            return Kind.Punctuation;
        }

        if (Rune.IsUpper(rune))
        {
            return Kind.Upper;
        }

        if (Rune.IsNumber(rune))
        {
            return Kind.Number;
        }

        if (Rune.IsLetter(rune) && rune.Value is not ((>= 0x3400 and <= 0x9fff) or >= 0x20000))
        {
            return Kind.Lower;
        }

        return Kind.Other;
    }

    /// <summary>
    /// Calls the converter with the previous and the current code point. At the start of the text, the previous code
    /// point is a space.
    /// </summary>
    private static string MapAfter(string text, Func<Rune, Rune, Rune> convert)
    {
        var before = new Rune(' ');
        return GoStrings.Map(text, rune => convert(before, before = rune));
    }
}
