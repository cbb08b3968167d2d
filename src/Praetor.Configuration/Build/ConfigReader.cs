using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Build;

/// <summary>
/// Reads the parsed value of each key, or its default for the agent's mode. It also expands templates and collects
/// errors.
/// </summary>
internal sealed class ConfigReader
{
    private readonly RawConfig _raw;
    private readonly AddressTemplates? _templates;
    private readonly List<string> _errors = [];
    private readonly List<string> _warnings = [];

    public ConfigReader(RawConfig raw, bool devMode, AddressTemplates? templates)
    {
        _raw = raw;
        _templates = templates;
        DevMode = devMode;
    }

    /// <summary>A reader of the defaults alone.</summary>
    public static ConfigReader Defaults => new(RawConfig.Empty, false, null);

    public bool DevMode { get; }

    /// <summary>The errors for invalid values, in the order in which they were read.</summary>
    public IReadOnlyList<string> Errors => _errors;

    /// <summary>A warning for each template that yields no address.</summary>
    public IEnumerable<string> Warnings => _warnings.Distinct(StringComparer.Ordinal);

    /// <summary>Whether a file or flag sets the key. Always false for keys whose value is ignored.</summary>
    public bool IsSet(ConfigKey key) => key.Standing != KeyStanding.Internal && _raw.Has(key);

    /// <summary>The value of a key.</summary>
    public T Get<T>(ConfigKey<T> key)
    {
        if (!IsSet(key))
        {
            return DevMode ? key.DevValue : key.DefaultValue;
        }

        var value = key.Parse(_raw.Find(key)!.Value.Value, out var error);
        if (error is not null)
        {
            _errors.Add($"{key.Path}: {error}");
            return key.DefaultValue;
        }

        return key.IsTemplate && _templates is not null ? (T)Expand(key.Path, value!, _templates) : value;
    }

    /// <summary>The value of a key as it was written, with its templates; for error messages.</summary>
    public string BeforeExpansion(ConfigKey<string> key) =>
        IsSet(key) && _raw.Find(key) is { } set ? key.Parse(set.Value, out _) : "";

    private object Expand(string path, object value, AddressTemplates templates) =>
        value switch
        {
            string text => Expand(path, text, templates),
            IReadOnlyList<string> list => (IReadOnlyList<string>)
                [
                    .. list.SelectMany(text =>
                            text.Contains("{{", StringComparison.Ordinal)
                                ? Expand(path, text, templates).Split(' ', StringSplitOptions.RemoveEmptyEntries)
                                : [text]
                        )
                        .Where(static text => text.Length > 0),
                ],
            _ => value,
        };

    private string Expand(string path, string text, AddressTemplates templates)
    {
        if (!templates.TryExpand(text, out var expanded, out var error))
        {
            _errors.Add($"{path}: {error}");
        }
        else if (string.IsNullOrWhiteSpace(expanded) && expanded != text)
        {
            _warnings.Add($"{path} = {text} has no effect: the template finds no address on this host");
        }

        return expanded;
    }
}
