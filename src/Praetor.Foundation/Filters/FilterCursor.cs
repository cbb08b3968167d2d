using System.Text;
using Praetor.Foundation.Text;

namespace Praetor.Foundation.Filters;

/// <summary>
/// Tracks the position in a filter expression and builds Consul's error message. The message lists the recorded errors.
/// If there are none, it lists the tokens that were expected at the furthest position reached.
/// </summary>
/// <param name="text">The expression.</param>
internal sealed class FilterCursor(string text)
{
    private const string End = "EOF";

    /// <summary>Further errors are dropped. Each one costs a scan of the text, and no user reads this many.</summary>
    private const int FaultsMax = 100;

    private readonly List<string> _faults = [];
    private readonly SortedSet<string> _expected = new(StringComparer.Ordinal);
    private int _furthest;

    public int At { get; set; }

    /// <summary>Consumes the token if it comes next.</summary>
    public bool Pass(string token)
    {
        if (string.CompareOrdinal(text, At, token, 0, token.Length) != 0)
        {
            return Expect(GoQuote.Quote(token));
        }

        At += token.Length;
        return true;
    }

    /// <summary>Consumes one character of a character class.</summary>
    /// <param name="isMember">Whether a character belongs to it.</param>
    /// <param name="name">The class as error texts show it: <c>[a-zA-Z]</c>.</param>
    public bool Pass(Func<char, bool> isMember, string name)
    {
        if (At == text.Length || !isMember(text[At]))
        {
            return Expect(name);
        }

        At++;
        return true;
    }

    /// <summary>
    /// Consumes everything up to and including a character. Returns false if the character is missing.
    /// </summary>
    public bool PassThrough(char last)
    {
        var end = text.IndexOf(last, At);
        At = end < 0 ? text.Length : end + 1;
        return end >= 0;
    }

    public bool PassEnd() => At == text.Length || Expect(End);

    /// <summary>Whether a number may end here: at the end, or before a space or closing parenthesis.</summary>
    public bool EndsNumber() => PassEnd() || text[At] is ' ' or '\t' or '\r' or '\n' or ')';

    public string From(int begin) => text[begin..At];

    /// <summary>
    /// Records an error, unless it is a duplicate. Parsing continues, because other alternatives may find more errors.
    /// </summary>
    /// <param name="rule">Consul's name for the grammar rule.</param>
    /// <param name="what">What is wrong.</param>
    /// <param name="at">Where in the text.</param>
    /// <returns>Always false, so that the rule fails.</returns>
    public bool Reject(string rule, string what, int at)
    {
        if (_faults.Count < FaultsMax)
        {
            var fault = $"{Place(at)}: rule {GoQuote.Quote(rule)}: {what}";
            if (!_faults.Contains(fault))
            {
                _faults.Add(fault);
            }
        }

        return false;
    }

    /// <summary>
    /// Returns Consul's error message, or null. A completely parsed expression can still have errors.
    /// </summary>
    /// <param name="isComplete">Whether the parser reached the end of the expression.</param>
    public string? Error(bool isComplete) =>
        _faults.Count > 0 ? string.Join('\n', _faults)
        : isComplete ? null
        : $"{Place(_furthest)}: no match found, expected: {Expected()}";

    private bool Expect(string what)
    {
        if (At > _furthest)
        {
            _furthest = At;
            _expected.Clear();
        }

        if (At == _furthest)
        {
            _expected.Add(what);
        }

        return false;
    }

    /// <summary>Lists the expected tokens in sorted order, with EOF last.</summary>
    private string Expected()
    {
        string[] all = [.. _expected.Where(what => what != End), .. _expected.Where(what => what == End)];
        return all.Length == 1 ? all[0] : $"{string.Join(", ", all[..^1])} or {all[^1]}";
    }

    /// <summary>
    /// The line, the column in characters, and the offset in bytes of UTF-8. A line break is column 0 of the next line.
    /// </summary>
    private string Place(int at)
    {
        var isBreak = at < text.Length && text[at] == '\n';
        var before = text.AsSpan(0, at);
        var line = before.Count('\n') + (isBreak ? 2 : 1);
        var column = 0;
        if (!isBreak)
        {
            column++;
            foreach (var _ in before[(before.LastIndexOf('\n') + 1)..].EnumerateRunes())
            {
                column++;
            }
        }

        return $"{line}:{column} ({Encoding.UTF8.GetByteCount(before)})";
    }
}
