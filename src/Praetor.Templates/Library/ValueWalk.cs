namespace Praetor.Templates.Library;

/// <summary>
/// Limits the depth and size of one traversal of a nested value. A map can contain itself, and lists that each contain
/// the next list twice double the number of elements at every level.
/// </summary>
internal sealed class ValueWalk
{
    /// <summary>
    /// The maximum number of values in one traversal. 10,000 service instances with their checks are half a million
    /// values. A copy at the limit takes a few hundred megabytes.
    /// </summary>
    public const int ValuesMax = 2_000_000;

    // Deeper than JSON and YAML that people write, and shallow enough for the smallest stack.
    private const int DepthMax = 300;

    private int _depth;
    private int _values;

    public static TemplateException TooLarge() => new($"exceeded maximum size of a value ({ValuesMax})");

    /// <summary>Counts a value, and increases the depth by one until the result is disposed.</summary>
    /// <exception cref="TemplateException">The value is too deep or too large.</exception>
    public Level Enter() =>
        ++_depth > DepthMax ? throw new TemplateException($"exceeded maximum depth of a value ({DepthMax})")
        : ++_values > ValuesMax ? throw TooLarge()
        : new Level(this);

    public readonly struct Level(ValueWalk walk) : IDisposable
    {
        public void Dispose() => walk._depth--;
    }
}
