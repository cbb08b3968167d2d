using System.Text;

namespace Praetor.Cli.Output;

/// <summary>
/// Formats a table as Go's <c>text/tabwriter</c> does with a padding of six. Every cell except a row's last is padded,
/// even if it is empty. A column's width comes from the adjacent rows that also pad that column.
/// </summary>
internal static class TabbedText
{
    private const int Padding = 6;

    /// <summary>The table, every row with a line end.</summary>
    /// <param name="rows">The cells; the last one of a row is not padded.</param>
    public static string Format(IReadOnlyList<IReadOnlyList<string>> rows)
    {
        var text = new StringBuilder();
        for (var row = 0; row < rows.Count; row++)
        {
            for (var column = 0; column < rows[row].Count; column++)
            {
                var cell = rows[row][column];
                text.Append(column < rows[row].Count - 1 ? cell.PadRight(MeasureWidth(rows, row, column)) : cell);
            }

            text.Append('\n');
        }

        return text.ToString();
    }

    /// <summary>The width of a column, which ends at a row that does not have it.</summary>
    private static int MeasureWidth(IReadOnlyList<IReadOnlyList<string>> rows, int row, int column)
    {
        bool Has(int at) => at >= 0 && at < rows.Count && rows[at].Count > column + 1;
        var (first, last) = (row, row);
        while (Has(first - 1))
        {
            first--;
        }

        while (Has(last + 1))
        {
            last++;
        }

        return rows.Skip(first).Take(last - first + 1).Max(it => it[column].Length) + Padding;
    }
}
