using System.Text;

namespace Praetor.Foundation.Text;

/// <summary>Go's string literals: https://go.dev/ref/spec#String_literals. <see cref="GoQuote"/> writes them.</summary>
public static class GoLiteral
{
    private const string Letters = "abfnrtv\\\"";
    private const string Meanings = "\a\b\f\n\r\t\v\\\"";

    /// <summary>Returns the value of a literal, or null if the literal is invalid.</summary>
    /// <param name="literal">The literal with its quotes, which are double quotes or backquotes.</param>
    public static string? Read(string literal) =>
        ReadBytes(literal) is { } bytes ? Encoding.UTF8.GetString(bytes) : null;

    /// <summary>The bytes of a literal, which need not be UTF-8, or null if it is not valid.</summary>
    /// <param name="literal">The literal with its quotes, as a <see cref="GoString"/>.</param>
    public static byte[]? ReadBytes(string literal)
    {
        var content = literal.AsSpan(1, literal.Length - 2);
        if (literal[0] == '`')
        {
            return GoString.ToBytes(content.ToString().Replace("\r", "", StringComparison.Ordinal));
        }

        // Escapes can spell single bytes, so the text is put together in UTF-8.
        var bytes = new List<byte>(content.Length);
        while (!content.IsEmpty)
        {
            var escape = content.IndexOfAny('\\', '\n', '"');
            var plain = escape < 0 ? content : content[..escape];
            bytes.AddRange(GoString.ToBytes(plain));
            content = content[plain.Length..];
            if (!content.IsEmpty && !TryReadEscape(ref content, bytes))
            {
                return null;
            }
        }

        return [.. bytes];
    }

    private static bool TryReadEscape(ref ReadOnlySpan<char> content, List<byte> bytes)
    {
        if (content is not ['\\', var letter, ..])
        {
            return false;
        }

        if (Letters.IndexOf(letter, StringComparison.Ordinal) is >= 0 and var simple)
        {
            bytes.Add((byte)Meanings[simple]);
            content = content[2..];
            return true;
        }

        var (from, digits, radix) = letter switch
        {
            'x' => (2, 2, 16u),
            'u' => (2, 4, 16u),
            'U' => (2, 8, 16u),
            _ => (1, 3, 8u),
        };
        if (
            content.Length < from + digits
            || GoNumber.ParseUnsigned(content.Slice(from, digits).ToString(), radix, out var code) != GoNumberFault.None
        )
        {
            return false;
        }

        content = content[(from + digits)..];
        return TryAppend(code, isRune: letter is 'u' or 'U', bytes);
    }

    private static bool TryAppend(ulong code, bool isRune, List<byte> bytes)
    {
        if (!isRune)
        {
            bytes.Add((byte)code);
            return code <= byte.MaxValue;
        }

        if (code > int.MaxValue || !Rune.TryCreate((int)code, out var rune))
        {
            return false;
        }

        bytes.AddRange(Encoding.UTF8.GetBytes(rune.ToString()));
        return true;
    }
}
