using Praetor.Foundation.Text;

namespace Praetor.Templates.Syntax;

internal enum TokenKind
{
    /// <summary>What stands between actions, already trimmed.</summary>
    Text,
    LeftDelimiter,
    RightDelimiter,
    LeftParen,
    RightParen,
    Keyword,
    Identifier,
    Field,
    Variable,
    Dot,
    String,
    Character,
    Number,

    /// <summary>One of <c>| , = :=</c>, or a character that has no meaning.</summary>
    Symbol,

    /// <summary>The last token of a text that cannot be read further; its text is the cause.</summary>
    Error,
    End,
}

/// <summary>A word of a template.</summary>
/// <param name="Kind">What the word is.</param>
/// <param name="Text">As it is written, with quotes.</param>
/// <param name="Start">Its offset in the template, in characters.</param>
/// <param name="FollowsSpace">Whether white space stands before it inside an action.</param>
internal readonly record struct Token(TokenKind Kind, string Text, int Start, bool FollowsSpace)
{
    // Longer tokens are cut in errors, as in Go.
    private const int ShownLengthMax = 10;

    public Extent Extent => new(Start, Start + Text.Length, Start);

    /// <summary>Whether it is this keyword or symbol.</summary>
    public bool Is(string text) => Kind is TokenKind.Keyword or TokenKind.Symbol && Text == text;

    /// <summary>The token as Go's errors show it.</summary>
    public override string ToString()
    {
        if (Kind == TokenKind.End)
        {
            return "EOF";
        }

        if (Kind is TokenKind.Keyword or TokenKind.Dot)
        {
            return $"<{Text}>";
        }

        if (Text.Length > ShownLengthMax)
        {
            return GoQuote.Quote(Text[..ShownLengthMax]) + "...";
        }

        return GoQuote.Quote(Text);
    }
}
