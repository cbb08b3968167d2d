namespace Praetor.Renderer.Settings;

/// <summary>
/// The values that the sources have given to the global settings, or to those of one template. It is filled before it
/// is read.
/// </summary>
internal sealed class SettingValues(IReadOnlyList<Setting> declared)
{
    private readonly SortedDictionary<string, object> _given = new(StringComparer.Ordinal);

    public IReadOnlyList<Setting> Declared => declared;

    /// <summary>The <c>template</c> blocks, in the order of their sources.</summary>
    public List<SettingValues> Templates { get; } = [];

    /// <summary>Replaces a value, or adds to a list.</summary>
    public void Set(string key, object value) =>
        _given[key] = Find(key).Kind == SettingKind.List ? (string[])[.. List(key), .. (string[])value] : value;

    /// <summary>Takes the values and templates of a source with higher precedence.</summary>
    public void Add(SettingValues later)
    {
        foreach (var (key, value) in later._given)
        {
            Set(key, value);
        }

        Templates.AddRange(later.Templates);
    }

    /// <summary>Whether any source has set the key.</summary>
    public bool Has(string key) => _given.ContainsKey(Find(key).Key);

    /// <summary>
    /// The block's setting <c>enabled</c>; without that, whether any other setting of the block is given.
    /// </summary>
    public bool IsOn(string block) =>
        Has($"{block}.enabled")
            ? Truth($"{block}.enabled")
            : _given.Keys.Any(key => key.StartsWith($"{block}.", StringComparison.Ordinal));

    /// <summary>The value or the default; the type is that of the setting's <see cref="SettingKind"/>.</summary>
    public T Get<T>(string key) => (T)(_given.GetValueOrDefault(key) ?? Find(key).DefaultValue);

    /// <summary>The value if it is given, and otherwise the fallback instead of the default.</summary>
    public T Get<T>(string key, T fallback) => Has(key) ? Get<T>(key) : fallback;

    public string Text(string key) => Get<string>(key);

    public bool Truth(string key) => Get<bool>(key);

    public TimeSpan Duration(string key) => Get<TimeSpan>(key);

    public string[] List(string key) => Get<string[]>(key);

    private Setting Find(string key) => declared.First(setting => setting.Key == key);
}
