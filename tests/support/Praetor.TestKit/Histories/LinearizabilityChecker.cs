namespace Praetor.TestKit.Histories;

/// <summary>
/// Decides whether a history is linearizable: whether each operation can be given one instant between its call and its
/// response, so that the responses are those of a single machine that does one operation after the other.
/// </summary>
/// <remarks>
/// The search is that of Wing and Gong ("Testing and Verifying Concurrent Objects", 1993) with the memory of Lowe
/// ("Testing for Linearizability", 2017). Keys are checked one by one, which is enough because linearizability is local
/// (Herlihy and Wing, 1990).
/// </remarks>
public static class LinearizabilityChecker
{
    /// <summary>
    /// How many configurations are tried for a key: about a gigabyte of memory. A history of ten clients needs about
    /// one for each operation. When the limit is reached the check fails, and its message says why.
    /// </summary>
    private const int ConfigurationsMax = 5_000_000;

    /// <summary>
    /// Stops the search of one key after about three minutes, at ten million comparisons per second. Each new
    /// configuration is compared with earlier ones, so a search could otherwise run for hours without reaching
    /// <see cref="ConfigurationsMax"/>.
    /// </summary>
    private const long ComparisonsMax = 2_000_000_000;

    /// <returns>At least one violation, unless the history is linearizable.</returns>
    /// <exception cref="InvalidOperationException">The search of a key has reached one of its limits.</exception>
    public static IReadOnlyList<Violation> Check(IEnumerable<Operation> history, long comparisonsMax = ComparisonsMax)
    {
        var keys = history
            .GroupBy(static operation => operation.Key, StringComparer.Ordinal)
            .OrderBy(static key => key.Key, StringComparer.Ordinal)
            .ToList();

        // The first pass lets an operation without a response take effect more than once. It misses some violations,
        // but it need not try each set of those operations, of which there are exponentially many.
        var violations = SearchAll(mayRepeat: true);
        return violations.Count > 0 ? violations : SearchAll(mayRepeat: false);

        List<Violation> SearchAll(bool mayRepeat) =>
            [.. keys.Select(key => Search(key.Key, new KeySearch(key), mayRepeat, comparisonsMax)).OfType<Violation>()];
    }

    private static Violation? Search(string key, KeySearch search, bool mayRepeat, long comparisonsMax)
    {
        var seen = new SeenConfigurations();
        var open = new Stack<Configuration>([default]);
        var furthest = default(Configuration);
        while (open.TryPop(out var configuration))
        {
            if (search.IsComplete(configuration))
            {
                return null;
            }

            if (configuration.First > furthest.First)
            {
                furthest = configuration;
            }

            foreach (var successor in search.Successors(configuration))
            {
                var next = mayRepeat ? successor with { Effective = default } : successor;
                if (seen.TryAdd(next))
                {
                    open.Push(next);
                }
            }

            if (seen.Count > ConfigurationsMax || seen.Comparisons > comparisonsMax)
            {
                throw new InvalidOperationException(
                    $"The history of {key} is undecided after {seen.Count} configurations: too many operations have no response."
                );
            }
        }

        return search.Explain(key, furthest);
    }
}

/// <summary>A key whose operations are not linearizable.</summary>
/// <param name="Key">The key.</param>
/// <param name="State">
/// The last state of the key that explains all responses before <paramref name="Unexplained"/>.
/// </param>
/// <param name="Unexplained">The first operation that no order explains.</param>
/// <param name="Around">The operations of the key up to it, the latest last.</param>
public sealed record Violation(string Key, KeyState State, Operation Unexplained, IReadOnlyList<Operation> Around)
{
    public override string ToString() =>
        $"""
            {Key} is not linearizable. No order of its operations explains
              {Unexplained}
            The longest one that was found before it ends with {State}. The operations up to it:
              {string.Join("\n  ", Around)}
            """;
}
