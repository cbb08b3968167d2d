using System.Globalization;
using System.Text;
using DiffPlex;
using DiffPlex.Chunkers;

namespace Praetor.Renderer.Writing;

/// <summary>Prints the lines in which two texts differ, as the hunks of <c>diff -U0</c>. Pure.</summary>
internal static class LineDiff
{
    // DiffPlex's own chunkers also end a line at a carriage return, and its renderer does not mark a missing final
    // newline. This class therefore splits the lines and prints the hunks itself.
    private static readonly CustomFunctionChunker Lines = new(SplitLines);

    /// <summary>Returns an empty string if the texts are equal.</summary>
    public static string Compute(string before, string after)
    {
        var diff = Differ.Instance.CreateDiffs(before, after, ignoreWhiteSpace: false, ignoreCase: false, Lines);
        var hunks = new StringBuilder();
        foreach (var block in diff.DiffBlocks)
        {
            var removed = FormatRange(block.DeleteStartA, block.DeleteCountA);
            var added = FormatRange(block.InsertStartB, block.InsertCountB);
            hunks.Append(CultureInfo.InvariantCulture, $"@@ -{removed} +{added} @@\n");
            Append(hunks, '-', diff.PiecesOld.Skip(block.DeleteStartA).Take(block.DeleteCountA));
            Append(hunks, '+', diff.PiecesNew.Skip(block.InsertStartB).Take(block.InsertCountB));
        }

        return hunks.ToString();
    }

    private static string[] SplitLines(string text)
    {
        var parts = text.Split('\n');
        return
        [
            .. parts[..^1].Select(static line => line + "\n"),
            .. parts[^1..].Where(static last => last.Length > 0),
        ];
    }

    // Lines are numbered from 1. An empty range has the number of the line before it.
    private static string FormatRange(int start, int count) =>
        string.Create(CultureInfo.InvariantCulture, $"{start + Math.Sign(count)},{count}");

    private static void Append(StringBuilder hunks, char sign, IEnumerable<string> lines)
    {
        foreach (var line in lines)
        {
            hunks.Append(sign).Append(line).Append(line.EndsWith('\n') ? "" : "\n\\ No newline at end of file\n");
        }
    }
}
