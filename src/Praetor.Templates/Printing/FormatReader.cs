using System.Globalization;
using System.Text;
using Praetor.Templates.Values;

namespace Praetor.Templates.Printing;

/// <summary>
/// Reads the directives of one <c>printf</c>, and chooses the argument of each:
/// https://pkg.go.dev/fmt#hdr-Explicit_argument_indexes.
/// </summary>
internal sealed class FormatReader(string format, IReadOnlyList<object?> values)
{
    // Go's bound on a width or precision.
    private const int NumberMax = 1_000_000;

    private readonly StringBuilder _output = new();
    private int _at;
    private int _argument;
    private bool _hasBadIndex;

    // If the format has an index such as [2], unused arguments are not an error.
    private bool _hasIndex;

    private char Next => _at < format.Length ? format[_at] : '\0';

    public string Print()
    {
        while (format.IndexOf('%', _at) is >= 0 and var percent)
        {
            _output.Append(format, _at, percent - _at);
            _at = percent + 1;
            PrintDirective();
        }

        _output.Append(format, _at, format.Length - _at);
        if (!_hasIndex && _argument < values.Count)
        {
            var extra = values
                .Skip(_argument)
                .Select(static it => it is null ? "<nil>" : GoFormat.Sprintf("%T=%[1]v", [it]));
            _output.Append("%!(EXTRA ").AppendJoin(", ", extra).Append(')');
        }

        return _output.ToString();
    }

    private void PrintDirective()
    {
        _hasBadIndex = false;
        var flags = ReadWhile("+-# 0");
        var isIndexed = TryReadIndex();
        var width = ReadNumber("%!(BADWIDTH)", ref isIndexed);
        int? precision = null;
        if (Next == '.' && _at + 1 < format.Length)
        {
            _at++;
            _hasBadIndex |= isIndexed;
            isIndexed = TryReadIndex();
            precision = Next == '*' ? ReadPrecisionArgument(ref isIndexed) : ReadDigits() ?? 0;
        }

        _ = isIndexed || TryReadIndex();
        if (_at == format.Length)
        {
            _output.Append("%!(NOVERB)");
            return;
        }

        Rune.DecodeFromUtf16(format.AsSpan(_at), out var verb, out var length);
        _at += length;
        // A negative width from an argument pads on the right.
        PrintArgument(new Directive(verb, width < 0 ? flags + "-" : flags, Math.Abs(width ?? 0), precision));
    }

    private void PrintArgument(Directive directive)
    {
        if (directive.Verb.Value == '%')
        {
            _output.Append('%');
        }
        else if (_hasBadIndex || _argument >= values.Count)
        {
            _output.Append("%!").Append(directive.Verb).Append(_hasBadIndex ? "(BADINDEX)" : "(MISSING)");
        }
        else
        {
            new ValuePrinter(_output, directive).Print(values[_argument++]);
        }
    }

    private int? ReadPrecisionArgument(ref bool isIndexed)
    {
        var precision = ReadNumber("%!(BADPREC)", ref isIndexed);
        _output.Append(precision < 0 ? "%!(BADPREC)" : "");
        return precision < 0 ? null : precision;
    }

    /// <summary>
    /// Reads a number from the format, or takes it from the next argument if the format has <c>*</c>. An argument index
    /// may precede only <c>*</c>, which consumes the index.
    /// </summary>
    private int? ReadNumber(string failure, ref bool isIndexed)
    {
        if (Next != '*')
        {
            var digits = ReadDigits();
            _hasBadIndex |= isIndexed && digits is not null;
            return digits;
        }

        (_at, isIndexed) = (_at + 1, false);
        if (
            _argument < values.Count
            && GoValues.ToInteger(values[_argument++]) is { } number
            && Int128.Abs(number) <= NumberMax
        )
        {
            return (int)number;
        }

        _output.Append(failure);
        return null;
    }

    /// <summary>
    /// Reads a decimal number. As in Go, the rest of the format is skipped if the number is too large.
    /// </summary>
    private int? ReadDigits()
    {
        var digits = ReadWhile("0123456789");
        if (digits.Length == 0)
        {
            return null;
        }

        var isInBound = int.TryParse(digits, CultureInfo.InvariantCulture, out var number) && number / 10 <= NumberMax;
        _at = isInBound ? _at : format.Length;
        return number;
    }

    /// <summary>
    /// Reads <c>[n]</c>, which makes the nth argument the next one; false if there is no number in brackets.
    /// </summary>
    private bool TryReadIndex()
    {
        if (Next != '[')
        {
            return false;
        }

        var close = format.Length - _at < 3 ? -1 : format.IndexOf(']', _at);
        var number = 0;
        var isNumber =
            close > 0
            && int.TryParse(
                format.AsSpan((_at + 1)..close),
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out number
            );
        var exists = number >= 1 && number <= values.Count;
        (_at, _argument) = (Math.Max(close, _at) + 1, exists ? number - 1 : _argument);
        (_hasIndex, _hasBadIndex) = (true, _hasBadIndex || !exists);
        return isNumber;
    }

    private string ReadWhile(string characters)
    {
        var length = format.AsSpan(_at).IndexOfAnyExcept(characters);
        var read = length < 0 ? format[_at..] : format.Substring(_at, length);
        _at += read.Length;
        return read;
    }
}
