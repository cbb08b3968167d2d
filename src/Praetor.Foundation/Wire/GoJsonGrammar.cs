using Praetor.Foundation.Text;

namespace Praetor.Foundation.Wire;

/// <summary>
/// Validates JSON syntax before decoding, as Go does. It reports Go's error messages instead of .NET's, because
/// Consul's users see them. Request bodies and configuration files both use it.
/// </summary>
/// <remarks>Grammar: RFC 8259. Messages: https://pkg.go.dev/encoding/json#SyntaxError.</remarks>
public ref struct GoJsonGrammar
{
    /// <summary>
    /// How deep objects and arrays may nest. Go stops at 10,000; nothing in Consul nests deeper than 20, and our
    /// decoder recurses.
    /// </summary>
    public const int MaxDepth = 256;

    private readonly ReadOnlySpan<byte> _text;
    private int _position;
    private int _depth;
    private bool _allowsTrailingCommas;

    private readonly string _endOfText;

    private GoJsonGrammar(ReadOnlySpan<byte> text, string endOfText)
    {
        _text = text;
        _endOfText = endOfText;
    }

    /// <summary>The first value in a text; what follows it is ignored, as Go's decoder of streams does.</summary>
    /// <exception cref="JsonFormatException">There is no value (<c>EOF</c>), or it breaks the grammar.</exception>
    public static ReadOnlySpan<byte> FirstValue(ReadOnlySpan<byte> text)
    {
        var grammar = new GoJsonGrammar(text, "unexpected EOF");
        grammar.SkipSpace();
        if (grammar._position == text.Length)
        {
            throw new JsonFormatException("EOF");
        }

        var start = grammar._position;
        grammar.Value();
        return text[start..grammar._position];
    }

    /// <summary>Checks a text that is one value, as Go does with whole documents.</summary>
    /// <exception cref="JsonFormatException">It breaks the grammar, or something follows the value.</exception>
    public static void CheckDocument(ReadOnlySpan<byte> text, bool allowsTrailingCommas = false)
    {
        var grammar = new GoJsonGrammar(text, "unexpected end of JSON input")
        {
            _allowsTrailingCommas = allowsTrailingCommas,
        };
        grammar.SkipSpace();
        grammar.Value();
        grammar.SkipSpace();
        if (grammar._position < text.Length)
        {
            throw grammar.Unexpected("after top-level value");
        }
    }

    private void Value()
    {
        switch (Next())
        {
            case (byte)'{':
                Object();
                break;
            case (byte)'[':
                Array();
                break;
            case (byte)'"':
                _position++;
                Text();
                break;
            case (byte)'t':
                Literal("true");
                break;
            case (byte)'f':
                Literal("false");
                break;
            case (byte)'n':
                Literal("null");
                break;
            case (byte)'-' or (>= (byte)'0' and <= (byte)'9'):
                Number();
                break;
            default:
                throw Unexpected("looking for beginning of value");
        }
    }

    private void Object()
    {
        Enter();
        SkipSpace();
        if (Next() != '}')
        {
            while (true)
            {
                SkipSpace();
                Expect('"', "looking for beginning of object key string");
                Text();
                SkipSpace();
                Expect(':', "after object key");
                SkipSpace();
                Value();
                SkipSpace();
                if (!TrySkipComma('}'))
                {
                    break;
                }
            }
        }

        Expect('}', "after object key:value pair");
        _depth--;
    }

    /// <summary>Returns whether another member or element must follow.</summary>
    private bool TrySkipComma(char end)
    {
        if (Next() != ',')
        {
            return false;
        }

        _position++;
        SkipSpace();
        return !_allowsTrailingCommas || Next() != end;
    }

    private void Array()
    {
        Enter();
        SkipSpace();
        if (Next() != ']')
        {
            while (true)
            {
                SkipSpace();
                Value();
                SkipSpace();
                if (!TrySkipComma(']'))
                {
                    break;
                }
            }
        }

        Expect(']', "after array element");
        _depth--;
    }

    /// <summary>Scans a string whose opening quote has been consumed.</summary>
    private void Text()
    {
        while (true)
        {
            var c = Next();
            switch (c)
            {
                case (byte)'"':
                    _position++;
                    return;
                case (byte)'\\':
                    _position++;
                    Escape();
                    break;
                case < 0x20:
                    throw Unexpected("in string literal");
                default:
                    _position++;
                    break;
            }
        }
    }

    private void Escape()
    {
        var c = Next();
        if (!"\"\\/bfnrtu"u8.Contains(c))
        {
            throw Unexpected("in string escape code");
        }

        _position++;
        for (var digits = c == 'u' ? 4 : 0; digits > 0; digits--)
        {
            if (!char.IsAsciiHexDigit((char)Next()))
            {
                throw Unexpected("in \\u hexadecimal character escape");
            }

            _position++;
        }
    }

    private void Literal(string literal)
    {
        foreach (var c in literal)
        {
            Expect(c, $"in literal {literal} (expecting {Quote(c)})");
        }
    }

    private void Number()
    {
        if (_text[_position] == '-')
        {
            _position++;
        }

        if (Next() == '0')
        {
            _position++;
        }
        else
        {
            Digits("in numeric literal");
        }

        if (_position < _text.Length && _text[_position] == '.')
        {
            _position++;
            Digits("after decimal point in numeric literal");
        }

        if (_position < _text.Length && (_text[_position] | 0x20) == 'e')
        {
            _position++;
            if (Next() is (byte)'+' or (byte)'-')
            {
                _position++;
            }

            Digits("in exponent of numeric literal");
        }
    }

    private void Digits(string context)
    {
        if (!char.IsAsciiDigit((char)Next()))
        {
            throw Unexpected(context);
        }

        while (_position < _text.Length && char.IsAsciiDigit((char)_text[_position]))
        {
            _position++;
        }
    }

    private void Enter()
    {
        _position++;
        if (++_depth > MaxDepth)
        {
            throw new JsonFormatException("exceeded max depth");
        }
    }

    private void SkipSpace()
    {
        while (_position < _text.Length && " \t\r\n"u8.Contains(_text[_position]))
        {
            _position++;
        }
    }

    private readonly byte Next() =>
        _position < _text.Length ? _text[_position] : throw new JsonFormatException(_endOfText);

    private void Expect(char wanted, string context)
    {
        if (Next() != wanted)
        {
            throw Unexpected(context);
        }

        _position++;
    }

    private readonly JsonFormatException Unexpected(string context) =>
        new($"invalid character {Quote((char)_text[_position])} {context}");

    /// <summary>A character in single quotes; a byte above 127 stands for the character of that number.</summary>
    private static string Quote(char c) =>
        c switch
        {
            '\'' => @"'\''",
            '"' => "'\"'",
            _ => "'" + GoQuote.Quote(c.ToString())[1..^1] + "'",
        };
}
