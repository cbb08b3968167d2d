using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Filters;

/// <summary>
/// Reads Consul's filter expressions, as clients send them in <c>?filter=</c>:
/// <c>Service.Tags contains "v2" and Node.Meta.rack != r1</c>.
/// </summary>
public static class RecordFilter
{
    /// <summary>
    /// A filter counts as large if its length, or the cost of parsing its regular expressions, exceeds this.
    /// </summary>
    public const int SmallMax = 1024;

    /// <summary>The error for a filter that <see cref="RecordFilter{T}.IsExhausted"/>.</summary>
    public const string TooMuchWork =
        "The filter needs too much work for these records: select fewer with its first comparisons, or use simpler regular expressions";

    private static string RejectLength() =>
        SizeLimits.Reject($"the expression is longer than {SizeLimits.Requests.FilterLength} characters");

    /// <summary>
    /// Checks only the length and the syntax. Returns an error message, or null for a valid or empty filter.
    /// </summary>
    public static string? ValidateSyntax(string text) =>
        text.Length > SizeLimits.Requests.FilterLength ? RejectLength()
        : text.Length > 0 && FilterSyntax.Read(text) is (null, var fault) ? fault
        : null;

    /// <summary>
    /// Reads an expression for records of a type, or says what is wrong with it. An empty one matches everything.
    /// </summary>
    /// <remarks>
    /// Once the token is cancelled, applying the filter throws <see cref="OperationCanceledException"/>.
    /// </remarks>
    public static bool TryRead<T>(
        string text,
        CancellationToken cancellationToken,
        [NotNullWhen(true)] out RecordFilter<T>? filter,
        out FilterError error
    )
        where T : IFilterRecord<T>
    {
        filter = null;
        error = default;
        if (text.Length > SizeLimits.Requests.FilterLength)
        {
            error = new FilterError(RejectLength(), IsSyntax: true);
            return false;
        }

        if (text.Length == 0)
        {
            filter = new RecordFilter<T>(null);
            return true;
        }

        var (expression, fault) = FilterSyntax.Read(text);
        if (expression is null)
        {
            error = new FilterError(fault, IsSyntax: true);
            return false;
        }

        var budget = new FilterBudget(text, cancellationToken);
        var binding = new FilterBinding(budget.Steps) { Cancellation = cancellationToken };
        if (Bind<T>(expression, binding) is not { } matches)
        {
            error = new FilterError(binding.Fault ?? "", IsSyntax: false);
            return false;
        }

        filter = new RecordFilter<T>(
            record => budget.TryBeginRecord() && matches(record) && !budget.Steps.IsExhausted,
            budget
        )
        {
            IsLarge = Math.Max(text.Length, binding.PatternWork) > SmallMax,
        };
        return true;
    }

    private static Func<T, bool>? Bind<T>(FilterExpression expression, FilterBinding binding)
        where T : IFilterRecord<T>
    {
        switch (expression)
        {
            case AnyOf any:
                return BindAll<T>(any.Parts, binding) is { } choices
                    ? record => Array.Exists(choices, matches => matches(record))
                    : null;
            case AllOf all:
                return BindAll<T>(all.Parts, binding) is { } conditions
                    ? record => Array.TrueForAll(conditions, matches => matches(record))
                    : null;
            case Negation negation:
                return Bind<T>(negation.Part, binding) is { } inner ? record => !inner(record) : null;
            default:
                binding.Begin((Comparison)expression);
                return T.FilterType.Bind(binding);
        }
    }

    /// <summary>Binds the parts in order, so that the first error is the one that Consul reports.</summary>
    private static Func<T, bool>[]? BindAll<T>(IReadOnlyList<FilterExpression> parts, FilterBinding binding)
        where T : IFilterRecord<T>
    {
        var bound = new Func<T, bool>[parts.Count];
        for (var index = 0; index < bound.Length; index++)
        {
            if (Bind<T>(parts[index], binding) is not { } matches)
            {
                return null;
            }

            bound[index] = matches;
        }

        return bound;
    }
}

/// <summary>
/// A filter expression, bound to the fields of a type of record: comparing a record looks up no names.
/// </summary>
/// <remarks>
/// It belongs to one request, and counts its work over all records: see <see cref="IsExhausted"/>. Not thread-safe.
/// </remarks>
public sealed class RecordFilter<T>
{
    private readonly Func<T, bool>? _matches;
    private readonly FilterBudget? _budget;

    internal RecordFilter(Func<T, bool>? matches, FilterBudget? budget = null) =>
        (_matches, _budget) = (matches, budget);

    /// <summary>Whether there is no expression.</summary>
    public bool MatchesAll => _matches is null;

    /// <summary>Whether it takes too much memory to be kept for many requests that wait.</summary>
    public bool IsLarge { get; internal init; }

    /// <summary>
    /// Whether the filter has used up its <see cref="FilterBudget"/>. No further record matches, so the result is
    /// incomplete and must not be returned to the client.
    /// </summary>
    public bool IsExhausted => _budget?.Steps.IsExhausted == true;

    /// <summary>Renews the budget, for the next run of a blocking query.</summary>
    public void ResetBudget() => _budget?.Reset();

    /// <summary>
    /// Await this before applying a client's filter. The HTTP port and the server port notice a disconnect only after
    /// the request has yielded its thread once. For an empty filter it does nothing.
    /// </summary>
    /// <remarks>
    /// Not an async method that yields: another thread can complete its task before the caller awaits it, and the
    /// caller would keep its thread.
    /// </remarks>
    public ConfiguredTaskAwaitable YieldToConnectionAsync() =>
        Task.CompletedTask.ConfigureAwait(
            ConfigureAwaitOptions.ContinueOnCapturedContext
                | (MatchesAll ? ConfigureAwaitOptions.None : ConfigureAwaitOptions.ForceYielding)
        );

    public bool Matches(T record) => _matches is null || _matches(record);

    /// <summary>The records that match, in their order.</summary>
    public IReadOnlyList<T> Apply(IReadOnlyList<T> records) =>
        _matches is null ? records : [.. records.Where(_matches)];

    /// <summary>Applies a client's filter with a fresh budget, after yielding to the connection.</summary>
    /// <returns>Null if it needs <see cref="RecordFilter.TooMuchWork"/>.</returns>
    public async ValueTask<IReadOnlyList<T>?> ApplyAsync(IReadOnlyList<T> records)
    {
        await YieldToConnectionAsync();
        ResetBudget();
        var matching = Apply(records);
        return IsExhausted ? null : matching;
    }
}
