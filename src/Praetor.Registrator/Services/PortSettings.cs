using System.Text.RegularExpressions;
using Praetor.Registrator.Containers;

namespace Praetor.Registrator.Services;

/// <summary>
/// The <c>SERVICE_</c> settings for one port. <c>SERVICE_80_X</c> overrides <c>SERVICE_X</c>, and a label overrides an
/// environment variable of the same name.
/// </summary>
internal sealed partial class PortSettings
{
    private readonly SortedDictionary<string, string> _values = new(StringComparer.Ordinal);

    public PortSettings(Container container, int port)
    {
        var settings =
            from setting in container.Settings
            let parts = setting.Name.Split('_', 2)
            let number = parts.Length == 2 ? ContainerPort.ParseNumber(parts[0]) : null
            where number is null || number == port
            orderby number is not null
            select (Name: number is null ? setting.Name : parts[1], setting.Value, IsOwn: number is not null);
        foreach (var (name, value, isOwn) in settings)
        {
            _values[name] = value;
            HasOwnName |= isOwn && name == "name";
        }
    }

    /// <summary>Whether the name is given for this port alone.</summary>
    public bool HasOwnName { get; }

    /// <summary>The settings that become the service's metadata.</summary>
    public IEnumerable<KeyValuePair<string, string>> Meta =>
        _values.Where(static setting => setting.Key is not ("id" or "name" or "tags"));

    /// <summary>Null if the setting is absent or empty.</summary>
    public string? this[string name] => _values.GetValueOrDefault(name) is { Length: > 0 } value ? value : null;

    /// <summary>
    /// Splits a comma-separated list, in which <c>\,</c> is a literal comma. Returns the tags in reverse order, as
    /// gliderlabs/registrator does.
    /// </summary>
    public static IEnumerable<string> ParseTags(string? list) =>
        Separator()
            .Split(list ?? "")
            .Where(static tag => tag.Length > 0)
            .Select(static tag => tag.Replace(@"\,", ",", StringComparison.Ordinal))
            .Reverse();

    [GeneratedRegex(@"(?<!\\),")]
    private static partial Regex Separator();
}
