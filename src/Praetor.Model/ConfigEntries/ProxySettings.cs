using Praetor.Model.Proxies;

namespace Praetor.Model.ConfigEntries;

/// <summary>Writes typed fields into the free-form settings of a proxy, under the names that its generator knows. Empty ones are left out.</summary>
public static class ProxySettings
{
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

    /// <summary>The pairs that have a value.</summary>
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
