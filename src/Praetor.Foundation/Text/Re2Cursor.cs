using System.Globalization;
using System.Text;

namespace Praetor.Foundation.Text;

/// <summary>Tracks the position in an RE2 expression, and keeps the first error with Go's message.</summary>
internal sealed class Re2Cursor(string text)
{
    /// <summary>
    /// Limits the cost of parsing, counted in character ranges and instructions that are created or copied. The limit
    /// equals a few milliseconds and one megabyte. The class of all letters costs 4,000 with case folding. Go's limit
    /// is much higher.
    /// </summary>
    public const int WorkMax = 100_000;

    /// <summary>The error of an expression beyond our limits.</summary>
    public const string TooLarge = "expression too large";

    public string Text => text;

    /// <summary>What reading has cost so far.</summary>
    public int Work { get; private set; }

    public int At { get; set; }

    public bool AtEnd => At >= text.Length;

    /// <summary>The next character, or U+FFFF at the end of the text.</summary>
    public char Next => Peek(0);

    public string? Fault { get; private set; }

    public char Peek(int ahead) => At + ahead < text.Length ? text[At + ahead] : '\uffff';

    /// <summary>Consumes the token if it comes next.</summary>
    public bool Pass(string token)
    {
        var stands = string.CompareOrdinal(text, At, token, 0, token.Length) == 0;
        At += stands ? token.Length : 0;
        return stands;
    }

    /// <summary>Consumes one code point. A lone surrogate becomes U+FFFD, as in JSON.</summary>
    public int Take()
    {
        var rune = Rune.TryGetRuneAt(text, At, out var whole) ? whole : Rune.ReplacementChar;
        At += whole.Utf16SequenceLength == 2 ? 2 : 1;
        return rune.Value;
    }

    /// <summary>Records an error that quotes the text between <c>from</c> and the current position.</summary>
    public void Fail(string what, int from) => Reject(what, text[from..At]);

    /// <summary>Records an error that quotes <c>with</c>, unless there is an earlier error.</summary>
    public void Reject(string what, string with) => Fault ??= $"{what}: `{with}`";

    /// <summary>Counts work, and rejects the expression above <see cref="WorkMax"/>.</summary>
    public void Spend(int work)
    {
        Work += work;
        if (Work > WorkMax)
        {
            Reject(TooLarge, text);
        }
    }

    /// <summary>Consumes an escape sequence and returns its code point.</summary>
    public int TakeEscaped()
    {
        var from = At++;
        if (AtEnd)
        {
            Reject("trailing backslash at end of expression", "");
            return 0;
        }

        var letter = Take();
        switch (letter)
        {
            // A lone digit other than 0 would be a reference to a group.
            case >= '1' and <= '7' when Next is >= '0' and <= '7':
            case '0':
                return TakeOctal(letter - '0');
            case 'x':
                return TakeHexadecimal(from);
            case 'a':
                return '\a';
            case 'f':
                return '\f';
            case 'n':
                return '\n';
            case 'r':
                return '\r';
            case 't':
                return '\t';
            case 'v':
                return '\v';
            case < 0x80 when !char.IsAsciiLetterOrDigit((char)letter):
                return letter;
            default:
                Fail("invalid escape sequence", from);
                return 0;
        }
    }

    private int TakeOctal(int value)
    {
        for (var more = 2; more > 0 && Next is >= '0' and <= '7'; more--)
        {
            value = (value * 8) + Take() - '0';
        }

        return value;
    }

    /// <summary>Two digits, or any number of them in braces.</summary>
    private int TakeHexadecimal(int from)
    {
        var value = Pass("{") ? TakeBraced() : (TakeDigit() * 16) + TakeDigit();
        if (value is < 0 or > RuneSet.LastRune)
        {
            Fail("invalid escape sequence", from);
        }

        return value;
    }

    private int TakeBraced()
    {
        var value = TakeDigit();
        while (value is >= 0 and <= RuneSet.LastRune && !Pass("}"))
        {
            value = (value * 16) + TakeDigit();
        }

        return value;
    }

    // An invalid digit returns a value so negative that the whole number becomes negative.
    private int TakeDigit() =>
        !AtEnd && Take() is < 0x80 and var letter && char.IsAsciiHexDigit((char)letter)
            ? int.Parse([(char)letter], NumberStyles.HexNumber, CultureInfo.InvariantCulture)
            : -0x400_0000;
}
