using System.Text;
using System.Text.RegularExpressions;
using Praetor.Foundation.Text;
using Praetor.Templates.Printing;

namespace Praetor.Templates.Syntax;

/// <summary>Splits a template into tokens. Comments and trim markers produce no tokens.</summary>
internal sealed partial class Lexer(string text, TemplateOptions options)
{
    // The white space that separates tokens and that a trim marker removes.
    private const string Spaces = " \t\r\n";

    private readonly List<Token> _tokens = [];
    private int _at;
    private int _openParens;
    private bool _followsSpace;

    private ReadOnlySpan<char> Rest => text.AsSpan(_at);

    private bool HasEnded => _tokens is [.., { Kind: TokenKind.End or TokenKind.Error }];

    /// <summary>All tokens; the last is <see cref="TokenKind.End"/> or <see cref="TokenKind.Error"/>.</summary>
    public List<Token> Read()
    {
        while (!HasEnded)
        {
            ReadTextAndAction();
        }

        return _tokens;
    }

    private void ReadTextAndAction()
    {
        var open = text.IndexOf(options.LeftDelimiter, _at, StringComparison.Ordinal);
        if (open < 0)
        {
            AddText(Rest);
            _at = text.Length;
            Add(TokenKind.End, 0);
            return;
        }

        var inside = open + options.LeftDelimiter.Length;
        var trims = text.AsSpan(inside) is ['-', var next, ..] && Spaces.Contains(next, StringComparison.Ordinal);
        AddText(trims ? text.AsSpan(_at..open).TrimEnd(Spaces) : text.AsSpan(_at..open));
        _at = trims ? inside + 2 : inside;
        if (Rest.StartsWith("/*", StringComparison.Ordinal))
        {
            SkipComment();
            return;
        }

        _tokens.Add(new Token(TokenKind.LeftDelimiter, options.LeftDelimiter, open, FollowsSpace: false));
        ReadAction();
    }

    private void SkipComment()
    {
        var end = text.IndexOf("*/", _at + 2, StringComparison.Ordinal);
        if (end < 0)
        {
            Fail("unclosed comment");
            return;
        }

        _at = end + 2;
        if (!TrySkipRightDelimiter())
        {
            Fail("comment ends before closing delimiter");
        }
    }

    private void ReadAction()
    {
        while (!HasEnded)
        {
            var start = _at;
            if (!TrySkipRightDelimiter())
            {
                ReadWord();
            }
            else if (_openParens > 0)
            {
                _at = start;
                Fail("unclosed left paren");
            }
            else
            {
                _tokens.Add(new Token(TokenKind.RightDelimiter, options.RightDelimiter, start, FollowsSpace: false));
                return;
            }
        }
    }

    /// <summary>Skips the delimiter and, if it has a trim marker, the white space after it.</summary>
    private bool TrySkipRightDelimiter()
    {
        var trims =
            Rest is [var first, '-', .. var after]
            && Spaces.Contains(first, StringComparison.Ordinal)
            && after.StartsWith(options.RightDelimiter, StringComparison.Ordinal);
        if (!trims && !Rest.StartsWith(options.RightDelimiter, StringComparison.Ordinal))
        {
            return false;
        }

        _at += options.RightDelimiter.Length + (trims ? 2 : 0);
        _at = trims ? text.Length - Rest.TrimStart(Spaces).Length : _at;
        return true;
    }

    private void ReadWord()
    {
        switch (Rest)
        {
            case []:
                Fail("unclosed action");
                break;
            case [' ' or '\t' or '\r' or '\n', ..]:
                (_at, _followsSpace) = (_at + 1, true);
                break;
            case ['"', ..]:
                ReadQuoted(TokenKind.String, "unterminated quoted string");
                break;
            case ['\'', ..]:
                ReadQuoted(TokenKind.Character, "unterminated character constant");
                break;
            case ['`', ..]:
                ReadQuoted(TokenKind.String, "unterminated raw quoted string");
                break;
            case ['+' or '-' or (>= '0' and <= '9'), ..] or ['.', >= '0' and <= '9', ..]:
                ReadNumber();
                break;
            case ['$' or '.', ..]:
                ReadName(1 + NameLength(Rest[1..]));
                break;
            case var _ when NameLength(Rest) is > 0 and var length:
                ReadName(length);
                break;
            default:
                ReadSymbol();
                break;
        }
    }

    private void ReadQuoted(TokenKind kind, string unterminated)
    {
        var rest = Rest;
        var isRaw = rest[0] == '`';
        for (var at = 1; at < rest.Length && (isRaw || rest[at] != '\n'); at++)
        {
            if (rest[at] == rest[0])
            {
                Add(kind, at + 1);
                return;
            }

            at += !isRaw && rest[at..] is ['\\', not '\n', ..] ? 1 : 0;
        }

        Fail(unterminated);
    }

    private void ReadNumber()
    {
        var length = Number().Match(text, _at).Length;
        if (NameLength(Rest[length..]) > 0)
        {
            Fail($"bad number syntax: {GoQuote.Quote(Rest[..(length + 1)].ToString())}");
            return;
        }

        Add(TokenKind.Number, length);
    }

    private void ReadName(int length)
    {
        var after = Rest[length..];
        if (
            after is not ([] or [' ' or '\t' or '\r' or '\n' or '.' or ',' or '|' or ':' or '(' or ')', ..])
            && !after.StartsWith(options.RightDelimiter, StringComparison.Ordinal)
        )
        {
            Fail($"bad character {Describe(after)}");
            return;
        }

        var kind = Rest[..length] switch
        {
            "." => TokenKind.Dot,
            ['.', ..] => TokenKind.Field,
            ['$', ..] => TokenKind.Variable,
            "block" or "break" or "continue" or "define" or "else" or "end" => TokenKind.Keyword,
            "if" or "nil" or "range" or "template" or "with" => TokenKind.Keyword,
            _ => TokenKind.Identifier,
        };
        Add(kind, length);
    }

    private void ReadSymbol()
    {
        switch (Rest)
        {
            case ['(', ..]:
                _openParens++;
                Add(TokenKind.LeftParen, 1);
                break;
            case [')', ..] when _openParens == 0:
                Fail("unexpected right paren");
                break;
            case [')', ..]:
                _openParens--;
                Add(TokenKind.RightParen, 1);
                break;
            case [':', '=', ..]:
                Add(TokenKind.Symbol, 2);
                break;
            case [':', ..]:
                Fail("expected :=");
                break;
            case [> ' ' and <= '~', ..]:
                Add(TokenKind.Symbol, 1);
                break;
            default:
                Fail($"unrecognized character in action: {Describe(Rest)}");
                break;
        }
    }

    private static int NameLength(ReadOnlySpan<char> rest)
    {
        var length = 0;
        foreach (var rune in rest.EnumerateRunes())
        {
            if (!Rune.IsLetterOrDigit(rune) && rune.Value != '_')
            {
                break;
            }

            length += rune.Utf16SequenceLength;
        }

        return length;
    }

    private static string Describe(ReadOnlySpan<char> rest)
    {
        Rune.DecodeFromUtf16(rest, out var rune, out _);
        return GoFormat.Sprintf("%#U", [(nint)rune.Value]);
    }

    private void AddText(ReadOnlySpan<char> plain)
    {
        if (!plain.IsEmpty)
        {
            _tokens.Add(new Token(TokenKind.Text, plain.ToString(), _at, FollowsSpace: false));
        }
    }

    private void Add(TokenKind kind, int length)
    {
        _tokens.Add(new Token(kind, text.Substring(_at, length), _at, _followsSpace));
        (_at, _followsSpace) = (_at + length, false);
    }

    private void Fail(string cause) => _tokens.Add(new Token(TokenKind.Error, cause, _at, FollowsSpace: false));

    // Matches everything that could be part of a number. NumberLiteral validates the match.
    [GeneratedRegex(
        @"\G[+-]?(?:0[xX][0-9a-fA-F_]*(?:\.[0-9a-fA-F_]*)?(?:[pP][+-]?[0-9_]*)?|0[oO][0-7_]*|0[bB][01_]*|[0-9_]*(?:\.[0-9_]*)?(?:[eE][+-]?[0-9_]*)?)"
    )]
    private static partial Regex Number();
}
