using System.Globalization;
using System.Text;

namespace Praetor.Renderer.Writing;

/// <summary>The lines in which two texts differ, as the hunks of <c>diff -U0</c>. Pure.</summary>
internal static class LineDiff
{
    // How far it looks ahead on each side for equal lines. A longer difference is shown with the lines that follow it;
    // it is still correct.
    private const int SearchLinesMax = 1000;

    /// <summary>Empty if the texts are equal.</summary>
    public static string Of(string before, string after)
    {
        var (old, next, hunks) = (LinesOf(before), LinesOf(after), new StringBuilder());
        for (int from = 0, to = 0; from < old.Length || to < next.Length; )
        {
            var (removed, added) = NearestMatch(old.AsSpan(from), next.AsSpan(to));
            if (removed + added == 0)
            {
                (from, to) = (from + 1, to + 1);
                continue;
            }

            hunks.Append(
                CultureInfo.InvariantCulture,
                $"@@ -{from + Math.Sign(removed)},{removed} +{to + Math.Sign(added)},{added} @@\n"
            );
            Append(hunks, '-', old.AsSpan(from, removed));
            Append(hunks, '+', next.AsSpan(to, added));
            (from, to) = (from + removed, to + added);
        }

        return hunks.ToString();
    }

    private static string[] LinesOf(string text)
    {
        var parts = text.Split('\n');
        return
        [
            .. parts[..^1].Select(static line => line + "\n"),
            .. parts[^1..].Where(static last => last.Length > 0),
        ];
    }

    /// <summary>The fewest lines to skip on the two sides until they agree again.</summary>
    private static (int Removed, int Added) NearestMatch(ReadOnlySpan<string> old, ReadOnlySpan<string> next)
    {
        for (var skipped = 0; skipped < Math.Min(old.Length + next.Length, SearchLinesMax); skipped++)
        {
            for (
                var removed = Math.Max(0, skipped - next.Length + 1);
                removed <= skipped && removed < old.Length;
                removed++
            )
            {
                if (old[removed] == next[skipped - removed])
                {
                    return (removed, skipped - removed);
                }
            }
        }

        return (old.Length, next.Length);
    }

    private static void Append(StringBuilder hunks, char sign, ReadOnlySpan<string> lines)
    {
        foreach (var line in lines)
        {
            hunks.Append(sign).Append(line).Append(line.EndsWith('\n') ? "" : "\n\\ No newline at end of file\n");
        }
    }
}
