namespace Praetor.Configuration.Schema;

/// <summary>
/// The values of one or several sources, by key. Keys that are not set are absent. Merging concatenates lists, combines
/// maps by key, and replaces other values.
/// </summary>
internal sealed class RawConfig
{
    private readonly SortedList<string, RawValue> _values = new(StringComparer.Ordinal);

    /// <summary>No key is set.</summary>
    public static RawConfig Empty { get; } = new();

    public bool Has(ConfigKey key) => _values.ContainsKey(key.Path);

    /// <summary>The raw value of a key and where it comes from, or null.</summary>
    public RawValue? Find(ConfigKey key) => Find(key.Path);

    /// <summary>The raw value of the key of that path, or null.</summary>
    public RawValue? Find(string path) => _values.TryGetValue(path, out var value) ? value : null;

    /// <summary>The built value of a key, or its default if it is not set or invalid.</summary>
    public T Get<T>(ConfigKey<T> key) =>
        Find(key) is { } raw && key.Parse(raw.Value, out var error) is { } value && error is null
            ? value
            : key.DefaultValue;

    /// <summary>Returns a warning for each value that is outside of its range, also in nested definitions.</summary>
    public IEnumerable<string> DescribeReplacements() =>
        _values.Values.SelectMany(static it =>
        {
            IEnumerable<RawConfig> nested = it.Value switch
            {
                RawConfig one => [one],
                IReadOnlyDictionary<string, RawConfig> map => map.Values,
                _ => it.Value as IEnumerable<RawConfig> ?? [],
            };
            return it.Key.DescribeReplacement(it.Value) is { } rule
                ? [$"{it.Key.Path} is not used as written. {rule}"]
                : nested.SelectMany(static raw => raw.DescribeReplacements()).Select(text => $"{it.Key.Path}.{text}");
        });

    public void Set(ConfigKey key, object value, string source) => _values[key.Path] = new RawValue(key, value, source);

    /// <summary>Merges a value into the existing value, following the key's rules.</summary>
    public void Add(ConfigKey key, object value, string source) =>
        Set(key, Find(key) is { } before ? key.Merge(before.Value, value) : value, source);

    /// <summary>Merges a source with higher precedence into this one.</summary>
    public void Merge(RawConfig later, ConfigSchema schema)
    {
        foreach (var key in schema.Keys)
        {
            if (later.Find(key) is { } value)
            {
                // A merged value has no source, because an error in it need not come from the last source.
                Add(key, value.Value, key.Collects && Has(key) ? "" : value.Source);
            }
        }
    }
}

/// <summary>A raw value, and its source: the file with position, or the flag, that set it last.</summary>
internal readonly record struct RawValue(ConfigKey Key, object Value, string Source);
