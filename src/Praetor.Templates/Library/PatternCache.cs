using Praetor.Foundation.Text;

namespace Praetor.Templates.Library;

/// <summary>
/// Keeps compiled regular expressions, because a template calls the same few for each instance in each pass. For any
/// thread.
/// </summary>
internal sealed class PatternCache
{
    // In units of GoPattern.Work, about 4 MiB: thousands of usual expressions, or a few of the largest. Expressions can
    // come from data, so a full cache is emptied; those that are still used return at their next call.
    private const int WeightMax = 400_000;
    private const int WeightOfEntry = 50;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, GoPattern> _patterns = new(StringComparer.Ordinal);
    private int _weight;

    /// <exception cref="TemplateException">The text is no expression.</exception>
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
