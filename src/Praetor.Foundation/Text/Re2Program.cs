using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Text;

/// <summary>What a step of a <see cref="Re2Program"/> does.</summary>
internal enum Re2Step
{
    /// <summary>Takes one character of the set.</summary>
    Take,

    /// <summary>Goes on at either of two places; a match by way of the first is preferred.</summary>
    Split,

    /// <summary>Continues at another instruction without reading a character.</summary>
    Jump,

    /// <summary>Notes the position in the text, where a group begins or ends.</summary>
    Mark,

    TextBegins,
    TextEnds,
    LineBegins,
    LineEnds,
    WordBoundary,
    NoWordBoundary,
}

/// <summary>
/// A step; where it leads is said relative to itself, so that a part of a program can be moved and copied. It leads to
/// the next one if nothing else is said. A mark has a number: 2n where group n begins, and 2n + 1 where it ends.
/// </summary>
internal readonly record struct Re2Instruction(
    Re2Step Step,
    RuneSet? Set = null,
    int Next = 1,
    int Other = 1,
    int Mark = 0
);

/// <summary>
/// An expression as a program that is run over a text in all ways at once: at every character each step is taken once
/// at most. So the time is the length of the text times that of the program, whatever they are.
/// </summary>
/// <remarks>
/// The idea is Thompson's, in the form of https://swtch.com/~rsc/regexp/regexp2.html. <see cref="IsMatch"/> only asks
/// whether there is a match, so its ways need no order and no memory; <see cref="Re2Search"/> has both.
/// </remarks>
/// <param name="instructions">The steps.</param>
/// <param name="groups">The name of each group of the expression, empty if it has none.</param>
internal sealed class Re2Program(IReadOnlyList<Re2Instruction> instructions, IReadOnlyList<string> groups)
{
    /// <summary>What stands before a text and after it: no character.</summary>
    internal const int Nothing = -1;

    // Clearing the marks of so many instructions takes as long as one step.
    private const int ClearedPerStep = 256;

    private readonly Re2Instruction[] _instructions = [.. instructions];

    public int Size => _instructions.Length;

    public IReadOnlyList<string> GroupNames => groups;

    /// <summary>What it cost to read, see <see cref="Re2Cursor.WorkMax"/>. Its memory is in proportion.</summary>
    public int Work { get; init; }

    /// <summary>Whether the expression is found anywhere in the text; false if the budget ends before that.</summary>
    public bool IsMatch(string text, StepBudget budget)
    {
        var (here, there) = (new Ways(_instructions.Length), new Ways(_instructions.Length));
        var cursor = new Re2Cursor(text);
        for (var before = Nothing; ; )
        {
            var after = cursor.AtEnd ? Nothing : cursor.Take();

            // 1. A match may begin here, and what has begun goes as far as it can without a character.
            here.Reach(0);
            var isFound = Follow(here, before, after);
            if (!budget.TrySpend(1 + here.Count + (Size / ClearedPerStep)))
            {
                return false;
            }

            if (isFound || after == Nothing)
            {
                return isFound;
            }

            // 2. Who waits for this character takes it.
            foreach (var place in here.Waiting)
            {
                if (_instructions[place].Set?.Contains(after) == true)
                {
                    there.Reach(place + 1);
                }
            }

            here.Clear();
            (here, there) = (there, here);
            before = after;
        }
    }

    public Re2Search NewSearch() => new(_instructions, groups.Count);

    /// <summary>Takes all steps that take no character; whether one of the ways has come to the end.</summary>
    private bool Follow(Ways ways, int before, int after)
    {
        while (ways.TryTake(out var place))
        {
            if (place == _instructions.Length)
            {
                return true;
            }

            var (step, _, next, other, _) = _instructions[place];
            if (step == Re2Step.Take)
            {
                ways.Waiting.Add(place);
            }
            else if (Holds(step, before, after))
            {
                ways.Reach(place + next);
                ways.Reach(place + other);
            }
        }

        return false;
    }

    /// <summary>Whether a step may be taken between two characters.</summary>
    internal static bool Holds(Re2Step step, int before, int after) =>
        step switch
        {
            Re2Step.TextBegins => before == Nothing,
            Re2Step.TextEnds => after == Nothing,
            Re2Step.LineBegins => before is Nothing or '\n',
            Re2Step.LineEnds => after is Nothing or '\n',
            Re2Step.WordBoundary => IsWord(before) != IsWord(after),
            Re2Step.NoWordBoundary => IsWord(before) == IsWord(after),
            _ => true,
        };

    private static bool IsWord(int rune) =>
        rune is '_' or (>= '0' and <= '9') or (>= 'A' and <= 'Z') or (>= 'a' and <= 'z');

    /// <summary>The places that have been reached at one point of the text, each once.</summary>
    private sealed class Ways(int length)
    {
        private readonly bool[] _reached = new bool[length + 1];
        private readonly Stack<int> _open = new();

        /// <summary>The places that wait for a character.</summary>
        public List<int> Waiting { get; } = [];

        /// <summary>How many places have been reached.</summary>
        public int Count { get; private set; }

        public void Reach(int place)
        {
            if (!_reached[place])
            {
                _reached[place] = true;
                _open.Push(place);
                Count++;
            }
        }

        public bool TryTake(out int place) => _open.TryPop(out place);

        public void Clear()
        {
            Array.Clear(_reached);
            Waiting.Clear();
            Count = 0;
        }
    }
}
