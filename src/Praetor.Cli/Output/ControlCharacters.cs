using System.Text;

namespace Praetor.Cli.Output;

/// <summary>Makes the control characters of ECMA-48 visible, so that a terminal does not obey them.</summary>
internal static class ControlCharacters
{
    /// <summary>
    /// Replaces each control character with an escape such as <c>\u001b</c>, which keeps JSON valid. Tabs and line ends
    /// stay.
    /// </summary>
    /// <param name="text">UTF-8, or any other bytes.</param>
    public static byte[] Escape(ReadOnlySpan<byte> text)
    {
        var escaped = new List<byte>(text.Length);
        while (!text.IsEmpty)
        {
            Rune.DecodeFromUtf8(text, out var rune, out var length);
            if (Rune.IsControl(rune) && text is not ([(byte)'\t' or (byte)'\n', ..] or [(byte)'\r', (byte)'\n', ..]))
            {
                escaped.AddRange(Encoding.ASCII.GetBytes($@"\u00{Convert.ToHexStringLower([(byte)rune.Value])}"));
            }
            else
            {
                escaped.AddRange(text[..length]);
            }

            text = text[length..];
        }

        return [.. escaped];
    }
}
