using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Text;

/// <summary>The opcode of an instruction in a <see cref="Re2Program"/>.</summary>
internal enum Re2Step
{
    /// <summary>Takes one character of the set.</summary>
    Take,

    /// <summary>Continues at two instructions. A match through the first is preferred.</summary>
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
/// One instruction. Its targets are relative, so that parts of a program can be moved and copied. The default target is
/// the next instruction. Mark 2n is the start of group n, and mark 2n + 1 is its end.
/// </summary>
internal readonly record struct Re2Instruction(
    Re2Step Step,
    RuneSet? Set = null,
    int Next = 1,
    int Other = 1,
    int Mark = 0
);

/// <summary>
/// A compiled expression that follows all alternatives at once. Each instruction runs at most once per character, so
/// the time is bounded by the text length times the program length.
/// </summary>
/// <remarks>
/// This is Thompson's algorithm, as described in https://swtch.com/~rsc/regexp/regexp2.html. <see cref="IsMatch"/> only
/// tests for a match, so its threads need no priorities or captures. <see cref="Re2Search"/> has both.
/// </remarks>
/// <param name="instructions">The compiled expression.</param>
/// <param name="groups">The name of each group of the expression, empty if it has none.</param>
internal sealed class Re2Program(IReadOnlyList<Re2Instruction> instructions, IReadOnlyList<string> groups)
{
    /// <summary>The pseudo-character before the start and after the end of a text.</summary>
    internal const int Nothing = -1;

    // Clearing the marks of so many instructions takes as long as one step.
    private const int ClearedPerStep = 256;

    private readonly Re2Instruction[] _instructions = [.. instructions];

    public int Size => _instructions.Length;

    public IReadOnlyList<string> GroupNames => groups;

    /// <summary>
    /// The cost of parsing (see <see cref="Re2Cursor.WorkMax"/>). The memory use is proportional to it.
    /// </summary>
    public int Work { get; init; }

    /// <summary>Whether the expression is found anywhere in the text; false if the budget ends before that.</summary>
    public bool IsMatch(string text, StepBudget budget)
    {
        var (here, there) = (new Ways(_instructions.Length), new Ways(_instructions.Length));
        var cursor = new Re2Cursor(text);
        for (var before = Nothing; ; )
        {
            var after = cursor.AtEnd ? Nothing : cursor.Take();

            // 1. Start a new thread here, and advance all threads as far as possible without consuming a character.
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

            // 2. Advance the threads that accept this character.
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

    /// <summary>Runs all instructions that consume no character. Returns whether a thread has matched.</summary>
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

    /// <summary>The set of instructions that have been reached at one position of the text.</summary>
    private sealed class Ways(int length)
    {
        private readonly bool[] _reached = new bool[length + 1];
        private readonly Stack<int> _open = new();

        /// <summary>The instructions that wait for a character.</summary>
        public List<int> Waiting { get; } = [];

        /// <summary>How many instructions have been reached.</summary>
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
