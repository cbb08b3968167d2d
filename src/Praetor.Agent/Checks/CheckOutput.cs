using System.Globalization;
using System.Text;

namespace Praetor.Agent.Checks;

/// <summary>Truncates the outputs of checks.</summary>
public static class CheckOutput
{
    /// <summary>The output, or its beginning with a note about its full length.</summary>
    /// <param name="bytesMax">The maximum number of UTF-8 bytes to keep.</param>
    public static string Shorten(string output, int bytesMax)
    {
        var total = Encoding.UTF8.GetByteCount(output);
        return total <= bytesMax
            ? output
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{Beginning(output, bytesMax)} ... (captured {bytesMax} of {total} bytes)"
            );
    }

    /// <summary>The longest prefix that fits and does not split a character.</summary>
    private static string Beginning(string output, int bytesMax)
    {
        var kept = new StringBuilder();
        var bytes = 0;
        foreach (var rune in output.EnumerateRunes())
        {
            bytes += rune.Utf8SequenceLength;
            if (bytes > bytesMax)
            {
                break;
            }

            kept.Append(rune);
        }

        return kept.ToString();
    }
}
