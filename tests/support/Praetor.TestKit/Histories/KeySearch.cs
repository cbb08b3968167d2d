using System.Numerics;

namespace Praetor.TestKit.Histories;

/// <summary>Which operation of a key can come next, for <see cref="LinearizabilityChecker"/>.</summary>
internal sealed class KeySearch(IEnumerable<Operation> operations)
{
    /// <summary>How many operations a report shows.</summary>
    private const int ShownMax = 40;

    private readonly Operation[] _responded =
    [
        .. operations
            .Where(static operation => operation.Returned is not null)
            .OrderBy(static operation => operation.Called),
    ];

    private readonly Operation[] _pending =
    [
        .. operations
            .Where(static operation => operation.Returned is null)
            .OrderBy(static operation => operation.Called),
    ];

    /// <summary>
    /// Whether all responses are explained. Pending operations that are not in order never took effect.
    /// </summary>
    public bool IsComplete(Configuration configuration) => configuration.First == _responded.Length;

    /// <summary>The configurations one operation further, the most promising last.</summary>
    public IReadOnlyList<Configuration> Successors(Configuration configuration)
    {
        // An operation can be next if it was called before any other that is not in order yet had returned.
        var successors = new List<Configuration>();
        var firstReturn = long.MaxValue;
        for (var at = configuration.First; at < _responded.Length && _responded[at].Called < firstReturn; at++)
        {
            if (IsInOrder(configuration, at))
            {
                continue;
            }

            firstReturn = Math.Min(firstReturn, _responded[at].Returned ?? long.MaxValue);
            if (_responded[at].Action.Apply(configuration.State) is not { } after)
            {
                continue;
            }

            var next = PutInOrder(configuration, at) with { State = after };
            if (_responded[at].Action is KeyAction.Read)
            {
                // A read never changes the key, so any order that explains the history still does with the read moved
                // here.
                return [next];
            }

            successors.Add(next);
        }

        // Most pending operations either took effect at once or never: they are tried when nothing else explains the
        // responses.
        successors.Reverse();
        successors.InsertRange(0, Pending(configuration, firstReturn));
        return successors;
    }

    public Violation Explain(string key, Configuration furthest)
    {
        var unexplained = _responded[furthest.First];
        var around = _responded
            .Concat(_pending)
            .Where(operation => operation.Called <= unexplained.Returned)
            .OrderBy(static operation => operation.Called)
            .TakeLast(ShownMax);
        return new Violation(key, furthest.State, unexplained, [.. around]);
    }

    private IEnumerable<Configuration> Pending(Configuration configuration, long firstReturn)
    {
        for (var at = 0; at < _pending.Length && _pending[at].Called < firstReturn; at++)
        {
            var bit = BigInteger.One << at;
            if (
                (configuration.Effective & bit).IsZero
                && _pending[at].Action.Apply(configuration.State) is { } after
                && after != configuration.State
            )
            {
                yield return configuration with
                {
                    Effective = configuration.Effective | bit,
                    State = after,
                };
            }
        }
    }

    private static bool IsInOrder(Configuration configuration, int at) =>
        !(configuration.Ahead >> (at - configuration.First)).IsEven;

    private static Configuration PutInOrder(Configuration configuration, int at)
    {
        var first = configuration.First;
        var ahead = configuration.Ahead | (BigInteger.One << (at - first));
        while (!ahead.IsEven)
        {
            ahead >>= 1;
            first++;
        }

        return configuration with
        {
            First = first,
            Ahead = ahead,
        };
    }
}
