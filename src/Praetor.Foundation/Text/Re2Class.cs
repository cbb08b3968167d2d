namespace Praetor.Foundation.Text;

/// <summary>Parses character classes such as <c>[a-z]</c>, <c>\pL</c> and <c>\d</c>.</summary>
internal static class Re2Class
{
    /// <summary>
    /// Ranges are merged when their count exceeds both this number and twice the count after the last merge. Memory
    /// therefore grows with the resulting set, not with the expression. All letters take about 700 ranges.
    /// </summary>
    private const int LooseMin = 4096;

    private const string WrongRange = "invalid character class range";

    /// <summary>The class in brackets that begins here.</summary>
    public static RuneSet ReadBrackets(Re2Cursor cursor, bool fold)
    {
        var from = cursor.At++;
        var negated = cursor.Pass("^");
        var (ranges, looseMax) = (new List<(int First, int Last)>(), LooseMin);

        // A closing bracket in the first position is a literal.
        for (var first = true; cursor.Fault is null && (first || cursor.Next != ']'); first = false)
        {
            if (cursor.AtEnd)
            {
                cursor.Fail("missing closing ]", from);
                break;
            }

            var member = ReadNamed(cursor, fold) ?? ReadRange(cursor, fold, from);
            ranges.AddRange(member.Ranges);
            if (ranges.Count > looseMax)
            {
                ranges = [.. RuneSet.Create(ranges).Ranges];
                looseMax = Math.Max(LooseMin, 2 * ranges.Count);
            }
        }

        cursor.At++;
        var set = RuneSet.Create(ranges);
        return negated ? set.Complement() : set;
    }

    /// <summary>Parses an escaped class such as <c>\d</c>. Returns null if no such class comes next.</summary>
    public static RuneSet? ReadEscaped(Re2Cursor cursor, bool fold)
    {
        if (cursor.Next != '\\')
        {
            return null;
        }

        var letter = cursor.Peek(1);
        if (letter is 'p' or 'P')
        {
            return ReadUnicode(cursor, fold);
        }

        if (RuneClasses.FindPerl(char.ToLowerInvariant(letter)) is not { } set)
        {
            return null;
        }

        cursor.At += 2;
        return Members(cursor, set, char.IsAsciiLetterUpper(letter), fold);
    }

    private static RuneSet? ReadNamed(Re2Cursor cursor, bool fold)
    {
        if (cursor.Next != '[' || cursor.Peek(1) != ':')
        {
            return ReadEscaped(cursor, fold);
        }

        // Without a closing ":]", the bracket and the colon are literals.
        var from = cursor.At;
        var end = cursor.Text.IndexOf(":]", from + 2, StringComparison.Ordinal);
        if (end < 0)
        {
            cursor.Spend(cursor.Text.Length - from);
            return null;
        }

        cursor.At = end + 2;
        var name = cursor.Text[(from + 2)..end];
        var negated = name.StartsWith('^');
        if (RuneClasses.FindPosix(negated ? name[1..] : name) is not { } set)
        {
            cursor.Fail(WrongRange, from);
            return RuneSet.Create([]);
        }

        return Members(cursor, set, negated, fold);
    }

    private static RuneSet ReadUnicode(Re2Cursor cursor, bool fold)
    {
        var from = cursor.At;
        var negated = cursor.Peek(1) == 'P';
        cursor.At += 2;
        var begin = cursor.At;
        string name;
        if (cursor.Pass("{"))
        {
            var end = cursor.Text.IndexOf('}', begin);
            cursor.At = end < 0 ? cursor.Text.Length : end + 1;
            name = end < 0 ? "" : cursor.Text[(begin + 1)..end];
        }
        else
        {
            _ = cursor.AtEnd ? 0 : cursor.Take();
            name = cursor.Text[begin..cursor.At];
        }

        if (name.StartsWith('^'))
        {
            negated = !negated;
            name = name[1..];
        }

        if (RuneClasses.FindUnicode(name) is not { } set)
        {
            cursor.Fail(WrongRange, from);
            return RuneSet.Create([]);
        }

        return Members(cursor, set, negated, fold);
    }

    private static RuneSet ReadRange(Re2Cursor cursor, bool fold, int classFrom)
    {
        var from = cursor.At;
        var first = ReadMember(cursor, classFrom);
        var last = first;
        if (cursor.Next == '-' && cursor.At + 1 < cursor.Text.Length && cursor.Peek(1) != ']')
        {
            cursor.At++;
            last = ReadMember(cursor, classFrom);
            if (last < first)
            {
                cursor.Fail(WrongRange, from);
                return RuneSet.Create([]);
            }
        }

        return Members(cursor, RuneSet.Create([(first, last)]), negated: false, fold);
    }

    private static int ReadMember(Re2Cursor cursor, int classFrom)
    {
        if (cursor.AtEnd)
        {
            cursor.Fail("missing closing ]", classFrom);
            return 0;
        }

        return cursor.Next == '\\' ? cursor.TakeEscaped() : cursor.Take();
    }

    // Case folding must come before negation.
    private static RuneSet Members(Re2Cursor cursor, RuneSet set, bool negated, bool fold)
    {
        cursor.Spend(set.Ranges.Count + (fold ? RuneClasses.WorkToFold(set) : 0));
        var folded = fold ? RuneClasses.Folded(set) : set;
        return negated ? folded.Complement() : folded;
    }
}
