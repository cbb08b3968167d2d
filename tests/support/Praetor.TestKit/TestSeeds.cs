using System.Globalization;

namespace Praetor.TestKit;

/// <summary>
/// The seeds of tests that search for defects. PRAETOR_SEED is added to each seed, so a run without that variable always
/// tries the same cases. A regression test, or a test that measures a probability, uses a plain number instead.
/// </summary>
public static class TestSeeds
{
    // A larger offset could overflow when a test adds its own seed.
    private const int OffsetMax = 999_999_999;

    private static readonly int Offset = ReadOffset();

    /// <summary>Whether this run tries other cases than CI does.</summary>
    public static bool IsShifted => Offset != 0;

    /// <summary>Returns the seed that this run uses in place of the given seed.</summary>
    public static int Shift(int seed) => seed + Offset;

    /// <summary>Returns consecutive seeds, each shifted as by <see cref="Shift"/>.</summary>
    public static int[] Range(int first, int count) => [.. Enumerable.Range(Shift(first), count)];

    private static int ReadOffset()
    {
        var text = Environment.GetEnvironmentVariable("PRAETOR_SEED");
        if (string.IsNullOrEmpty(text))
        {
            return 0;
        }

        return int.TryParse(text, CultureInfo.InvariantCulture, out var offset) && offset is >= 0 and <= OffsetMax
            ? offset
            : throw new FormatException($"PRAETOR_SEED must be a number from 0 to {OffsetMax}, not '{text}'.");
    }
}
