using System.Text;

namespace Praetor.Cli.Output;

/// <summary>
/// Formats a table. Each column is as wide as its widest cell, with two spaces between columns. The last column is not
/// padded.
/// </summary>
public static class Columns
{
    private const string Gap = "  ";

    /// <summary>The table, every row with a line end.</summary>
    /// <param name="rows">The header first; all have the same number of cells.</param>
    public static string Format(IReadOnlyList<IReadOnlyList<string>> rows)
    {
        // A line break in a name would add a row.
        rows = [.. rows.Select(static row => row.Select(static cell => cell.ReplaceLineEndings(" ")).ToList())];
        var widths = new int[rows.Max(row => row.Count)];
        foreach (var row in rows)
        {
            for (var column = 0; column < row.Count; column++)
            {
                widths[column] = Math.Max(widths[column], Width(row[column]));
            }
        }

        var text = new StringBuilder();
        foreach (var row in rows)
        {
            for (var column = 0; column < row.Count; column++)
            {
                text.Append(column == 0 ? "" : Gap).Append(row[column]);
                if (column < row.Count - 1)
                {
                    text.Append(' ', widths[column] - Width(row[column]));
                }
            }

            text.Append('\n');
        }

        return text.ToString();
    }

    /// <summary>
    /// Replaces control characters in untrusted text with spaces, so that they cannot move the cursor or add lines.
    /// </summary>
    public static string Printable(string text) =>
        string.Concat(text.Select(static it => char.IsControl(it) ? ' ' : it));

    /// <summary>Counts code points instead of UTF-16 units, because node names may contain any character.</summary>
    private static int Width(string cell) => cell.EnumerateRunes().Count();
}
