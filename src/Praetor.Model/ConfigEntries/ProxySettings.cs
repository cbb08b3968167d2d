using System.Text;
using Praetor.Model.Proxies;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// Reads the free-form settings of a proxy, and writes typed fields into them. Empty fields are not written.
/// </summary>
public static class ProxySettings
{
    /// <summary>
    /// The value of a key, or null. As in Consul, the key may be written in any case, and the exact spelling takes
    /// precedence.
    /// </summary>
    public static object? Find(IReadOnlyDictionary<string, object?>? config, string key) =>
        config is null || config.ContainsKey(key)
            ? config?[key]
            : config.FirstOrDefault(it => Ascii.EqualsIgnoreCase(it.Key, key)).Value;

    extension(SortedList<string, object?> config)
    {
        public void SetAny(string name, string value)
        {
            if (value.Length > 0)
            {
                config[name] = value;
            }
        }

        public void SetPositive(string name, int value)
        {
            if (value > 0)
            {
                config[name] = (long)value;
            }
        }

        public void SetMeshGateway(MeshGatewayConfig gateway)
        {
            if (gateway.Mode.Length > 0)
            {
                config["mesh_gateway"] = Map(("Mode", gateway.Mode));
            }
        }
    }

    /// <summary>Builds a map of the pairs whose value is not null.</summary>
    internal static SortedList<string, object?> Map(params ReadOnlySpan<(string Name, object? Value)> pairs)
    {
        var map = new SortedList<string, object?>(StringComparer.Ordinal);
        foreach (var (name, value) in pairs)
        {
            if (value is not null)
            {
                map.Add(name, value);
            }
        }

        return map;
    }
}
