using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Text;

/// <summary>
/// Finds the first match and its capture groups. Among matches with the same start, it prefers the one that a
/// backtracking search would find first, as Go does.
/// </summary>
/// <remarks>
/// This is Pike's implementation in https://swtch.com/~rsc/regexp/regexp2.html. Threads (<c>Way</c>) are ordered by
/// priority, and at each character only the first thread reaches an instruction. A thread's marks form a linked list,
/// so adding a mark takes constant time.
/// </remarks>
internal sealed class Re2Search(Re2Instruction[] instructions, int groups)
{
    private readonly bool[] _reached = new bool[instructions.Length + 1];
    private readonly Stack<Way> _open = new();
    private readonly List<Way> _waiting = [];
    private List<Way> _arrived = [];

    /// <summary>
    /// Returns the ranges of the first match at or after <c>start</c>, and of its groups. Returns null if there is no
    /// match or the budget runs out.
    /// </summary>
    public Range?[]? Find(string text, int start, StepBudget budget)
    {
        var cursor = new Re2Cursor(text) { At = start };
        Way? match = null;
        _arrived.Clear();
        for (var before = start == 0 ? Re2Program.Nothing : text[start - 1]; budget.TrySpend(_reached.Length); )
        {
            var at = cursor.At;
            var after = cursor.AtEnd ? Re2Program.Nothing : cursor.Take();
            if (match is null)
            {
                // A match may begin here, but one that begins earlier is preferred.
                _arrived.Add(new Way(0, new Marked(0, at, null)));
            }

            Array.Clear(_reached);
            _waiting.Clear();
            foreach (var way in _arrived)
            {
                if (Follow(way, at, before, after) is { } ended)
                {
                    // Drop the threads with lower priority. Threads with higher priority may still match.
                    match = ended;
                    break;
                }
            }

            if (after == Re2Program.Nothing || (match is not null && _waiting.Count == 0))
            {
                return match is { } found ? BuildRanges(found.Marks) : null;
            }

            _arrived =
            [
                .. from way in _waiting where Takes(way.Place, after) select way with { Place = way.Place + 1 },
            ];
            before = after;
        }

        return null;
    }

    private bool Takes(int place, int rune) => instructions[place].Set?.Contains(rune) == true;

    /// <summary>
    /// Runs all instructions that consume no character. Returns the thread that has matched, or null.
    /// </summary>
    private Way? Follow(Way begin, int at, int before, int after)
    {
        _open.Clear();
        _open.Push(begin);
        while (_open.TryPop(out var way))
        {
            if (_reached[way.Place])
            {
                continue;
            }

            _reached[way.Place] = true;
            if (way.Place == instructions.Length)
            {
                return way with { Marks = new Marked(1, at, way.Marks) };
            }

            var (step, _, next, other, mark) = instructions[way.Place];
            if (step == Re2Step.Take)
            {
                _waiting.Add(way);
            }
            else if (step == Re2Step.Mark)
            {
                _open.Push(new Way(way.Place + 1, new Marked(mark, at, way.Marks)));
            }
            else if (Re2Program.Holds(step, before, after))
            {
                // Push the preferred target last, so that it runs first.
                _open.Push(way with { Place = way.Place + other });
                _open.Push(way with { Place = way.Place + next });
            }
        }

        return null;
    }

    private Range?[] BuildRanges(Marked? marks)
    {
        var positions = new int?[2 * (groups + 1)];
        for (; marks is not null; marks = marks.Earlier)
        {
            // A repeated group captures its last repetition.
            positions[marks.Number] ??= marks.At;
        }

        return [.. positions.Chunk(2).Select(group => group is [{ } begin, { } end] ? begin..end : (Range?)null)];
    }

    private readonly record struct Way(int Place, Marked? Marks);

    private sealed record Marked(int Number, int At, Marked? Earlier);
}
