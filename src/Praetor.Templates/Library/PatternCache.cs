using Praetor.Foundation.Text;

namespace Praetor.Templates.Library;

/// <summary>
/// Caches compiled regular expressions, because a template uses the same few expressions for each service instance in
/// each render. It is thread-safe.
/// </summary>
internal sealed class PatternCache
{
    // The capacity in units of GoPattern.Work. It is about 4 MiB, enough for thousands of typical expressions or a few
    // of the largest. Expressions can come from data, so a full cache is cleared. Expressions that are still in use are
    // then compiled again.
    private const int WeightMax = 400_000;
    private const int WeightOfEntry = 50;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, GoPattern> _patterns = new(StringComparer.Ordinal);
    private int _weight;

    /// <exception cref="TemplateException">The regular expression is invalid.</exception>
    public GoPattern Read(string expression)
    {
        lock (_gate)
        {
            if (_patterns.TryGetValue(expression, out var known))
            {
                return known;
            }
        }

        var pattern = GoPattern.TryRead(expression, out var read, out var error)
            ? read
            : throw new TemplateException(error);
        var weight = WeightOfEntry + expression.Length + pattern.Work;
        lock (_gate)
        {
            if (_weight + weight > WeightMax)
            {
                _patterns.Clear();
                _weight = 0;
            }

            _weight += weight <= WeightMax && _patterns.TryAdd(expression, pattern) ? weight : 0;
        }

        return pattern;
    }
}
