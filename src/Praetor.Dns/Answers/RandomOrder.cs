using System.Runtime.CompilerServices;

namespace Praetor.Dns.Answers;

/// <summary>
/// Yields the numbers below a count in random order, with an incremental Fisher-Yates shuffle. Not thread-safe.
/// </summary>
/// <remarks>
/// It has a linear congruential generator of its own (Knuth's MMIX), since a seeded <see cref="Random"/> costs as much
/// as a record.
/// </remarks>
internal sealed class RandomOrder(Random seeds)
{
    private ulong _state = (ulong)seeds.NextInt64();
    private int[] _left = [];
    private int _count;

    /// <summary>Starts a new random order of that many items.</summary>
    public void Begin(int count)
    {
        if (_left.Length < count)
        {
            _left = new int[count];
        }

        var left = _left.AsSpan(0, _count = count);
        for (var i = 0; i < left.Length; i++)
        {
            left[i] = i;
        }
    }

    /// <summary>One of the numbers that were not drawn yet.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int Next()
    {
        _state = (_state * 6364136223846793005) + 1442695040888963407;
        var place = (int)(((_state >> 32) * (ulong)_count) >> 32);
        var drawn = _left[place];
        _left[place] = _left[--_count];
        return drawn;
    }

    /// <summary>Fills a span with a random sample of the values, without replacement.</summary>
    public void Draw(ReadOnlySpan<uint> values, Span<uint> drawn)
    {
        Begin(values.Length);
        for (var i = 0; i < drawn.Length; i++)
        {
            drawn[i] = values[Next()];
        }
    }
}
