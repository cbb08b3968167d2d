namespace Praetor.Cli.Running;

/// <summary>The advice for a word that names no command.</summary>
internal static class UnknownWord
{
    // Two letters in the wrong order are two edits.
    private const int EditsMax = 2;

    /// <summary>Reports the unknown word, and suggests the most similar command.</summary>
    public static string AdviceFor(string word, IEnumerable<CommandEntry> candidates)
    {
        var nearest = candidates
            .Select(it => (it.Name, Edits: EditDistance(word, it.Name.Split(' ')[^1])))
            .Where(static it => it.Edits <= EditsMax)
            .OrderBy(static it => it.Edits)
            .Select(static it => $" Did you mean `{it.Name}`?");
        return $"There is no command `{word}`.{nearest.FirstOrDefault()}";
    }

    /// <summary>Levenshtein's distance, with one row of the table.</summary>
    private static int EditDistance(string typed, ReadOnlySpan<char> name)
    {
        var row = Enumerable.Range(0, name.Length + 1).ToArray();
        foreach (var letter in typed)
        {
            var diagonal = row[0]++;
            for (var column = 1; column < row.Length; column++)
            {
                var replaced = diagonal + (letter == name[column - 1] ? 0 : 1);
                diagonal = row[column];
                row[column] = Math.Min(replaced, Math.Min(row[column], row[column - 1]) + 1);
            }
        }

        return row[^1];
    }
}
