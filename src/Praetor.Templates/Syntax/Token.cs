using Praetor.Foundation.Text;

namespace Praetor.Templates.Syntax;

internal enum TokenKind
{
    /// <summary>The text between actions, after trim markers have been applied.</summary>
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

    /// <summary>A lexical error. It is always the last token, and its text is the error message.</summary>
    Error,
    End,
}

/// <summary>A lexical token of a template.</summary>
/// <param name="Kind">The category of the token.</param>
/// <param name="Text">The source text, including any quotes.</param>
/// <param name="Start">Its offset in the template, in characters.</param>
/// <param name="FollowsSpace">Whether white space precedes the token inside an action.</param>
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
