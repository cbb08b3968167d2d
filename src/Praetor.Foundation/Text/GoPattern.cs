using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Text;

/// <summary>
/// A regular expression as people send it: in Go's syntax, refused with Go's error text, with Go's meaning.
/// </summary>
/// <remarks>
/// It is searched for without backtracking, as Go does, so that the time grows with the text alone. What needs
/// backtracking (references to groups, looking around) Go refuses too.
/// </remarks>
public sealed class GoPattern
{
    /// <summary>The most <see cref="Work"/>. An expression that is refused may have cost as much.</summary>
    public const int WorkMax = Re2Cursor.WorkMax;

    private readonly Re2Program _program;

    private GoPattern(Re2Program program) => _program = program;

    /// <summary>How many steps it has. The time of a search is at most this times the length of the text.</summary>
    public int Size => _program.Size;

    /// <summary>The name of each group, from group 1 on; empty for a group without one.</summary>
    public IReadOnlyList<string> GroupNames => _program.GroupNames;

    /// <summary>
    /// What it cost to read, at most <see cref="Re2Cursor.WorkMax"/>. It holds about ten bytes of memory for each unit.
    /// </summary>
    public int Work => _program.Work;

    /// <summary>The expression, or why it is none.</summary>
    public static bool TryRead(string text, [NotNullWhen(true)] out GoPattern? pattern, out string error)
    {
        var (program, fault) = Re2Syntax.Read(text);
        pattern = program is null ? null : new GoPattern(program);
        error = pattern is null ? $"error parsing regexp: {fault}" : "";
        return pattern is not null;
    }

    /// <summary>Whether an expression is refused for our limits on its size, which are lower than Go's.</summary>
    public static bool IsTooLarge(string text) =>
        Re2Syntax.Read(text) is (null, { } fault) && fault.StartsWith(Re2Cursor.TooLarge, StringComparison.Ordinal);

    /// <summary>Whether the expression is found anywhere in a text that is short, or the operator's own.</summary>
    public bool IsMatch(string text) => IsMatch(text, new StepBudget(long.MaxValue, CancellationToken.None));

    /// <summary>
    /// The same for a client's text, for which a large expression could take a minute; false if the budget ends first.
    /// </summary>
    public bool IsMatch(string text, StepBudget budget) => _program.IsMatch(text, budget);

    /// <summary>
    /// The text of the first match and of its groups, empty for those that took no part; null if the expression is not
    /// found.
    /// </summary>
    public IReadOnlyList<string>? Groups(string text) =>
        Matches(text, CancellationToken.None).FirstOrDefault()?.Select(group => text[group ?? ..0]).ToArray();

    /// <summary>
    /// The matches that do not overlap, as Go's <c>FindAll</c>: an empty one directly behind another is left out. Each
    /// has the range of the whole match and then those of its groups, null for a group that took no part.
    /// </summary>
    /// <exception cref="OperationCanceledException">The token is cancelled.</exception>
    public IEnumerable<IReadOnlyList<Range?>> Matches(string text, CancellationToken cancellationToken)
    {
        var (search, budget) = (_program.NewSearch(), new StepBudget(long.MaxValue, cancellationToken));
        var lastEnd = -1;
        for (var at = 0; at <= text.Length && search.Find(text, at, budget) is [{ End.Value: var end }, ..] match; )
        {
            if (end != lastEnd)
            {
                yield return match;
            }

            lastEnd = end;
            at = end > at ? end : at + (at < text.Length && char.IsSurrogatePair(text, at) ? 2 : 1);
        }
    }
}
