using System.Globalization;
using System.Text;

namespace Praetor.Foundation.Network;

/// <summary>
/// Rewrites the head (request line and headers) of two kinds of requests that Go's server accepts and Kestrel rejects:
/// a write in HTTP/1.0 without a length, which nginx sends by default when its client sent no body, and a target that
/// is not ASCII, which curl sends as it was typed.
/// </summary>
internal static class RequestHead
{
    /// <summary>Whether the bytes begin with a whole request line of one of the two kinds.</summary>
    public static bool MayBeRejected(ReadOnlySpan<byte> received, bool encodesTarget)
    {
        var line = FirstLine(received);
        return Ascii.IsValid(line) ? IsOldWrite(line) : encodesTarget && line.IndexOf(" HTTP/1."u8) > 0;
    }

    /// <summary>The length of the head with the empty line that ends it; null if that has not arrived.</summary>
    public static int? FindLength(ReadOnlySpan<byte> received)
    {
        var length = 0;
        while (FirstLine(received[length..]) is { IsEmpty: false } line)
        {
            length += line.Length;
            if (line.SequenceEqual("\r\n"u8) || line.SequenceEqual("\n"u8))
            {
                return length;
            }
        }

        return null;
    }

    /// <summary>A head with the same meaning that Kestrel accepts.</summary>
    public static byte[] Rewrite(ReadOnlySpan<byte> head)
    {
        var line = FirstLine(head);
        var text = new StringBuilder();
        foreach (var character in Encoding.Latin1.GetString(line))
        {
            _ = char.IsAscii(character)
                ? text.Append(character)
                : text.Append(CultureInfo.InvariantCulture, $"%{(int)character:X2}");
        }

        if (IsOldWrite(line) && !DeclaresBody(Encoding.Latin1.GetString(head)))
        {
            text.Append("Content-Length: 0\r\n");
        }

        return [.. Encoding.ASCII.GetBytes(text.ToString()), .. head[line.Length..]];
    }

    /// <summary>Returns the first line with its line break, or an empty span if the line is incomplete.</summary>
    private static ReadOnlySpan<byte> FirstLine(ReadOnlySpan<byte> bytes) => bytes[..(bytes.IndexOf((byte)'\n') + 1)];

    private static bool IsOldWrite(ReadOnlySpan<byte> line) =>
        (line.StartsWith("PUT "u8) || line.StartsWith("POST "u8)) && line.TrimEnd("\r\n"u8).EndsWith(" HTTP/1.0"u8);

    private static bool DeclaresBody(string head) =>
        head.Contains("\nContent-Length:", StringComparison.OrdinalIgnoreCase)
        || head.Contains("\nTransfer-Encoding:", StringComparison.OrdinalIgnoreCase);
}
