using System.Numerics;

namespace Praetor.TestKit.Histories;

/// <summary>The operations that have been put in order, and the state of the key after them.</summary>
/// <param name="First">The first completed operation, by the time of its call, that is not in order yet.</param>
/// <param name="Ahead">Bit n: the operation n places after <paramref name="First"/> is in order.</param>
/// <param name="Effective">Bit n: the pending operation n took effect.</param>
/// <param name="State">The state of the key.</param>
internal readonly record struct Configuration(int First, BigInteger Ahead, BigInteger Effective, KeyState State);

/// <summary>The configurations that a search need not try again.</summary>
internal sealed class SeenConfigurations
{
    // By the configuration without its pending operations: the sets of those that were needed to reach it.
    private readonly Dictionary<Configuration, List<BigInteger>> _effective = [];

    public int Count { get; private set; }

    /// <summary>An upper bound of how many pairs of configurations <see cref="TryAdd"/> has compared.</summary>
    public long Comparisons { get; private set; }

    /// <summary>
    /// Adds a configuration. False if an equal one was tried, or one that had used fewer of the pending operations:
    /// whatever can follow this one could follow that one too. Without this rule each write that was lost would double
    /// the search.
    /// </summary>
    public bool TryAdd(Configuration configuration)
    {
        var reached = configuration with { Effective = default };
        if (!_effective.TryGetValue(reached, out var sets))
        {
            _effective[reached] = sets = [];
        }

        Comparisons += sets.Count;
        if (sets.Exists(fewer => (fewer & configuration.Effective) == fewer))
        {
            return false;
        }

        sets.Add(configuration.Effective);
        Count++;
        return true;
    }
}
