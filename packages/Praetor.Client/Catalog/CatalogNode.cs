using System.Collections.ObjectModel;
using System.Text.Json.Serialization;

namespace Praetor.Client;

/// <summary>A node in the catalog.</summary>
public sealed partial class CatalogNode
{
    /// <summary>Unique in its datacenter.</summary>
    [JsonPropertyName("Node")]
    public required string Name { get; init; }

    /// <summary>An IP address or a host name.</summary>
    public required string Address { get; init; }

    /// <summary>The node's metadata, which filters can select by.</summary>
    public IReadOnlyDictionary<string, string> Meta
    {
        get => field ?? ReadOnlyDictionary<string, string>.Empty;
        init;
    }

    /// <summary>The index of the last write in the catalog, for <see cref="CatalogVerb.Cas"/>.</summary>
    public ulong ModifyIndex { get; init; }
}

internal sealed record CatalogRemoval(string Node, string? ServiceId);
