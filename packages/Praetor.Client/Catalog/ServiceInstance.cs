using System.Collections.ObjectModel;
using System.Text.Json.Serialization;

namespace Praetor.Client;

/// <summary>One instance of a service.</summary>
public sealed partial class ServiceInstance
{
    /// <summary>Unique on its node.</summary>
    public string Id
    {
        get => field ?? "";
        init;
    }

    /// <summary>The name that all instances share.</summary>
    [JsonPropertyName("Service")]
    public required string Name { get; init; }

    /// <summary>Empty means the address of the node.</summary>
    public string Address
    {
        get => field ?? "";
        init;
    }

    /// <summary>0 if none was registered.</summary>
    public int Port { get; init; }

    /// <summary>Labels that queries and DNS can select by.</summary>
    public IReadOnlyList<string> Tags
    {
        get => field ?? [];
        init;
    }

    /// <summary>The instance's metadata, which filters can select by.</summary>
    public IReadOnlyDictionary<string, string> Meta
    {
        get => field ?? ReadOnlyDictionary<string, string>.Empty;
        init;
    }

    /// <summary>The index of the last write in the catalog, for <see cref="CatalogVerb.Cas"/>.</summary>
    public ulong ModifyIndex { get; init; }
}
