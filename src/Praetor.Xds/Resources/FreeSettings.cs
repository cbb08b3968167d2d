using System.Globalization;
using System.Text;
using Praetor.Foundation.Text;
using Praetor.Xds.Graph;

namespace Praetor.Xds.Resources;

/// <summary>
/// Reads the free-form <c>Config</c> of a proxy or an upstream. As in Consul, keys ignore case and numbers may be
/// strings. An invalid value adds a note and counts as unset.
/// </summary>
internal readonly struct FreeSettings(IReadOnlyDictionary<string, object?>? values, RenderContext context)
{
    // Ten years, so that no duration overflows.
    private const long MillisecondsMax = 315_360_000_000;

    public bool IsPresent => values is not null;

    public IEnumerable<string> Keys => values?.Keys ?? [];

    /// <summary>Reads a boolean setting. Returns false if it is not set.</summary>
    public bool Flag(string key) =>
        Find(key) switch
        {
            null or "" => false,
            bool flag => flag,
            string text when bool.TryParse(text, out var flag) => flag,
            var value when ToNumber(value) is { } number => number != 0,
            _ => Unusable<bool>(key, "true or false"),
        };

    /// <summary>Reads a string setting. Returns an empty string if it is not set.</summary>
    public string Text(string key) =>
        Find(key) switch
        {
            null => "",
            string text => text,
            _ => Unusable<string>(key, "a text") ?? "",
        };

    /// <summary>Reads a non-negative integer. Returns null if it is not set.</summary>
    public int? Number(string key, int max = int.MaxValue) => (int?)Whole(key, max);

    public GoDuration? Milliseconds(string key) =>
        Whole(key, MillisecondsMax) is { } count ? GoDuration.FromMilliseconds(count) : null;

    /// <summary>Reads a duration, given as a string such as <c>5s</c> or as a number of nanoseconds.</summary>
    public GoDuration? Duration(string key) =>
        Find(key) is string text && GoDuration.TryParse(text, out var duration, out _) ? duration
        : Whole(key, long.MaxValue) is { } nanoseconds ? new GoDuration(nanoseconds)
        : null;

    /// <summary>
    /// Reads a nested map, which HCL wraps in a list. Its keys may also be spelled as in a config entry, such as
    /// <c>MaxConnections</c>.
    /// </summary>
    public FreeSettings Map(string key)
    {
        var found = Find(key);
        var inner = found switch
        {
            IReadOnlyList<object?> and [var only] => only as IReadOnlyDictionary<string, object?>,
            IReadOnlyList<object?> { Count: > 1 } blocks => Merge(blocks),
            _ => found as IReadOnlyDictionary<string, object?>,
        };
        return new(
            inner ?? (found is null ? null : Unusable<IReadOnlyDictionary<string, object?>>(key, "a map")),
            context
        )
        {
            IsInner = true,
        };
    }

    /// <summary>Adds a note for each of these settings that is set. They belong to later releases of Consul.</summary>
    public void NoteUnsupported(params ReadOnlySpan<string> keys)
    {
        foreach (var key in keys)
        {
            if (Find(key) is not null)
            {
                context.Note($"the setting {key} is ignored: Praetor does not support it");
            }
        }
    }

    /// <summary>Converts a number, or a string that holds an integer. Returns null for other values.</summary>
    public static decimal? ToNumber(object value) =>
        value switch
        {
            int number => number,
            long number => number,
            ulong number => number,
            double number when Math.Abs(number) < 1e20 => (decimal)number,
            string text when long.TryParse(text, CultureInfo.InvariantCulture, out var number) => number,
            _ => null,
        };

    private bool IsInner { get; init; }

    /// <summary>Merges repeated HCL blocks. Returns null if an item of the list is not a map.</summary>
    private Dictionary<string, object?>? Merge(IReadOnlyList<object?> blocks)
    {
        var entries = blocks.OfType<IReadOnlyDictionary<string, object?>>().SelectMany(static it => it).ToList();
        context.Budget.Charge(blocks.Count + entries.Count);
        return blocks.All(static it => it is IReadOnlyDictionary<string, object?>)
            ? entries.DistinctBy(static it => it.Key).ToDictionary(StringComparer.Ordinal)
            : null;
    }

    private long? Whole(string key, long max) =>
        Find(key) switch
        {
            null or "" => null,
            var value when ToNumber(value) is { } number && number >= 0 && number <= max => (long)number,
            _ => Unusable<long?>(key, "a number that is neither negative nor too large"),
        };

    private object? Find(string key)
    {
        if (values is null || values.TryGetValue(key, out _))
        {
            return values?[key];
        }

        context.Budget.Charge(values.Count);
        var joined = IsInner ? key.Replace("_", "", StringComparison.Ordinal) : key;
        return values
            .FirstOrDefault(it => Ascii.EqualsIgnoreCase(it.Key, key) || Ascii.EqualsIgnoreCase(it.Key, joined))
            .Value;
    }

    private T? Unusable<T>(string key, string wanted)
    {
        context.Note($"the setting {key} is ignored: it must be {wanted}");
        return default;
    }
}
