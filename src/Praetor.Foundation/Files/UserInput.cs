using System.Text;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Files;

/// <summary>
/// Reads what a user supplies in a file or on standard input. This is the only place that turns such bytes into text.
/// The text is UTF-8, unless a byte order mark names another Unicode encoding.
/// </summary>
/// <remarks>
/// Each method takes the name of the input for its errors, and throws a <see cref="UserInputException"/> if the input is
/// too large or has invalid bytes.
/// </remarks>
public static class UserInput
{
    public const string StandardInput = "standard input";

    private const int BlockBytes = 64 * 1024;

    // After the byte order mark of UTF-16 or UTF-32, StreamReader always turns invalid bytes into this character.
    private const char Replacement = '\ufffd';

    // Without a preamble of its own, StreamReader would switch to a lenient decoder after the byte order mark of UTF-8.
    private static readonly UTF8Encoding Strict = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Reads the rest of a stream as text with the line end <c>\n</c>.</summary>
    public static string ReadText(Stream input, string name, int bytesMax = SizeLimits.Files.FileBytes) =>
        ToText(ReadBytes(input, name, bytesMax), name);

    /// <summary>Decodes text, and turns every line end into <c>\n</c>. A comment could otherwise hide the lines after it.</summary>
    public static string ToText(byte[] bytes, string name) =>
        ToTextKeepingLineEnds(bytes, name).Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n');

    public static string ToTextKeepingLineEnds(byte[] bytes, string name)
    {
        using var reader = Open(new MemoryStream(bytes));
        try
        {
            var text = reader.ReadToEnd();
            if (text.Contains(Replacement, StringComparison.Ordinal))
            {
                // A strict decoder throws unless the file itself has this character.
                _ = Encoding
                    .GetEncoding(
                        reader.CurrentEncoding.CodePage,
                        EncoderFallback.ExceptionFallback,
                        DecoderFallback.ExceptionFallback
                    )
                    .GetCharCount(bytes);
            }

            return text;
        }
        catch (DecoderFallbackException)
        {
            throw InvalidText(name);
        }
    }

    /// <summary>Reads one line without waiting for the end of the input, because a person may type the line.</summary>
    public static async Task<string> ReadFirstLineAsync(Stream input, string name, CancellationToken cancellationToken)
    {
        using var reader = Open(input);
        var (line, next) = (new StringBuilder(), new char[1]);
        try
        {
            while (await reader.ReadAsync(next, cancellationToken) > 0 && next[0] is not ('\r' or '\n'))
            {
                CheckSize(line.Length + 1, name, SizeLimits.Files.LineBytes);
                // The bytes cannot be decoded again, so a real U+FFFD is rejected too. No token or key has one.
                if (next[0] == Replacement && reader.CurrentEncoding is not UTF8Encoding)
                {
                    throw InvalidText(name);
                }

                line.Append(next[0]);
            }

            return line.ToString();
        }
        catch (DecoderFallbackException)
        {
            throw InvalidText(name);
        }
    }

    public static byte[] ReadBytes(Stream input, string name, int bytesMax = SizeLimits.Files.FileBytes)
    {
        var (bytes, block) = (CreateBuffer(input, name, bytesMax), new byte[BlockBytes]);
        while (input.Read(block) is > 0 and var count)
        {
            CheckSize(bytes.Length + count, name, bytesMax);
            bytes.Write(block, 0, count);
        }

        return bytes.ToArray();
    }

    public static async Task<byte[]> ReadBytesAsync(
        Stream input,
        string name,
        int bytesMax,
        CancellationToken cancellationToken
    )
    {
        var (bytes, block) = (CreateBuffer(input, name, bytesMax), new byte[BlockBytes]);
        while (await input.ReadAsync(block, cancellationToken) is > 0 and var count)
        {
            CheckSize(bytes.Length + count, name, bytesMax);
            bytes.Write(block, 0, count);
        }

        return bytes.ToArray();
    }

    internal static void CheckSize(long bytes, string name, int bytesMax)
    {
        if (bytes > bytesMax)
        {
            var limit = bytesMax >= 1 << 20 ? $"{bytesMax >> 20} MiB" : $"{bytesMax >> 10} KiB";
            throw new UserInputException(name, $"file too large: the limit is {limit}");
        }
    }

    // Pipes, devices and the kernel's files report no length, so the callers also count what they read.
    private static MemoryStream CreateBuffer(Stream input, string name, int bytesMax)
    {
        var expected = input.CanSeek ? Math.Max(0, input.Length - input.Position) : 0;
        CheckSize(expected, name, bytesMax);
        return new MemoryStream((int)expected);
    }

#pragma warning disable RS0030 // This is the one reader of users' text.
    private static StreamReader Open(Stream input) =>
        new(input, Strict, detectEncodingFromByteOrderMarks: true, leaveOpen: true);
#pragma warning restore RS0030

    // The decoder's exception is dropped, because its message quotes bytes of what may be a secret.
    private static UserInputException InvalidText(string name) =>
        new(name, "the text is not valid UTF-8. Save it as UTF-8");
}
