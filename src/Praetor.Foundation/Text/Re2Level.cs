namespace Praetor.Foundation.Text;

/// <summary>The operand of a repetition, with its position in the program and its expanded size.</summary>
internal readonly record struct Re2Part(int From, int Size, int Times, int Depth, bool IsRepeated);

/// <summary>A group that is being parsed. Its totals include every part except the last.</summary>
/// <param name="begin">The group's position in the program.</param>
/// <param name="from">The position of the first alternative, after the capture mark if there is one.</param>
/// <param name="group">The capture number, or null for a non-capturing group.</param>
internal sealed class Re2Level(int begin, int from, int? group)
{
    public Re2Modes Modes { get; set; }

    public int Begin => begin;

    public int? Group => group;

    /// <summary>The start of the current alternative.</summary>
    public int From { get; private set; } = from;

    /// <summary>The positions of the jumps that end the earlier alternatives.</summary>
    public List<int> Jumps { get; } = [];

    public Re2Part? Part { get; set; }

    public int Size { get; private set; }

    public int Times { get; private set; } = 1;

    public int Depth { get; private set; } = 1;

    public void EndChoice(int jump, int next)
    {
        Jumps.Add(jump);
        From = next;
        Size++;
    }

    public void EndPart()
    {
        if (Part is { } part)
        {
            Size += part.Size;
            Times = Math.Max(Times, part.Times);
            Depth = Math.Max(Depth, part.Depth);
        }

        Part = null;
    }
}
