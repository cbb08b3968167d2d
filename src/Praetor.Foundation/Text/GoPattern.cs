using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Text;

/// <summary>A regular expression with Go's syntax, semantics and error messages.</summary>
/// <remarks>
/// As in Go, matching does not backtrack, so its time is linear in the length of the text. Go also rejects the features
/// that need backtracking: backreferences and lookaround.
/// </remarks>
public sealed class GoPattern
{
    private readonly Re2Program _program;

    private GoPattern(Re2Program program) => _program = program;

    /// <summary>
    /// The number of instructions. The time of a search is at most this times the length of the text.
    /// </summary>
    public int Size => _program.Size;

    /// <summary>The name of each group, from group 1 on; empty for a group without one.</summary>
    public IReadOnlyList<string> GroupNames => _program.GroupNames;

    /// <summary>
    /// The cost of parsing, at most <see cref="Re2Cursor.WorkMax"/>. The pattern holds about ten bytes of memory for
    /// each unit.
    /// </summary>
    public int Work => _program.Work;

    /// <summary>Compiles an expression, or reports Go's error message.</summary>
    public static bool TryRead(string text, [NotNullWhen(true)] out GoPattern? pattern, out string error) =>
        TryRead(text, out pattern, out error, out _);

    /// <summary>Also reports the cost of parsing, which a rejected expression has too.</summary>
    public static bool TryRead(string text, [NotNullWhen(true)] out GoPattern? pattern, out string error, out int work)
    {
        (var program, var fault, work) = Re2Syntax.Read(text);
        pattern = program is null ? null : new GoPattern(program);
        error = pattern is null ? $"error parsing regexp: {fault}" : "";
        return pattern is not null;
    }

    /// <summary>Whether an expression exceeds Praetor's size limits, which are lower than Go's.</summary>
    public static bool IsTooLarge(string text) =>
        Re2Syntax.Read(text) is (null, { } fault, _) && fault.StartsWith(Re2Cursor.TooLarge, StringComparison.Ordinal);

    /// <summary>
    /// Searches the text without a work limit. Use it only for short texts or texts from the operator.
    /// </summary>
    public bool IsMatch(string text) => IsMatch(text, new StepBudget(long.MaxValue, CancellationToken.None));

    /// <summary>
    /// Searches a client's text, which could take a minute without a limit. Returns false if the budget runs out.
    /// </summary>
    public bool IsMatch(string text, StepBudget budget) => _program.IsMatch(text, budget);

    /// <summary>
    /// Returns the text of the first match and of its groups, or null if there is no match. An unmatched group is
    /// empty.
    /// </summary>
    public IReadOnlyList<string>? Groups(string text) =>
        Matches(text, CancellationToken.None).FirstOrDefault()?.Select(group => text[group ?? ..0]).ToArray();

    /// <summary>
    /// Returns the non-overlapping matches. As in Go's <c>FindAll</c>, an empty match directly after another match is
    /// omitted. Each result has the range of the whole match and then the ranges of its groups, with null for an
    /// unmatched group.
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
