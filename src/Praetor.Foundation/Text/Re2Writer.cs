namespace Praetor.Foundation.Text;

/// <summary>
/// Emits a <see cref="Re2Program"/> while the expression is parsed. Repetition and alternation apply to the
/// instructions between a given position and the current end.
/// </summary>
internal sealed class Re2Writer
{
    private readonly List<Re2Instruction> _written = [];

    public int Length => _written.Count;

    public void Write(Re2Step step) => _written.Add(new(step));

    public void Write(RuneSet set) => _written.Add(new(Re2Step.Take, set));

    public void Mark(int number) => _written.Add(new(Re2Step.Mark, Mark: number));

    /// <summary>
    /// Turns the instructions starting at <c>from</c> into an alternative. Returns the position of its final jump,
    /// which <c>EndChoices</c> fills in.
    /// </summary>
    public int EndChoice(int from)
    {
        var length = Length - from;
        _written.Insert(from, new(Re2Step.Split, Next: 1, Other: length + 2));
        _written.Add(new(Re2Step.Jump));
        return Length - 1;
    }

    /// <summary>Points the jumps to the position after the last alternative.</summary>
    public void EndChoices(IEnumerable<int> jumps)
    {
        foreach (var jump in jumps)
        {
            _written[jump] = new(Re2Step.Jump, Next: Length - jump, Other: Length - jump);
        }
    }

    /// <summary>
    /// Repeats the instructions starting at <c>from</c>. A null maximum means unbounded. A lazy repetition prefers to
    /// stop.
    /// </summary>
    public void Repeat(int from, int min, int? max, bool isLazy)
    {
        var part = _written[from..];
        _written.RemoveRange(from, part.Count);
        for (var times = 1; times <= min; times++)
        {
            _written.AddRange(part);
        }

        if (max is null && min > 0)
        {
            Split(-part.Count, 1);
        }
        else if (max is null)
        {
            Split(1, part.Count + 2);
            _written.AddRange(part);
            Split(-part.Count, 1);
        }

        for (var times = min + 1; times <= max; times++)
        {
            Split(1, part.Count + 1);
            _written.AddRange(part);
        }

        void Split(int again, int end) =>
            _written.Add(new(Re2Step.Split, Next: isLazy ? end : again, Other: isLazy ? again : end));
    }

    public Re2Program Finished(IReadOnlyList<string> groups, int work) => new(_written, groups) { Work = work };
}
