using Praetor.Foundation.Wire;
using Praetor.Model.Proxies;

namespace Praetor.Model.Chains;

/// <summary>The steps from the name of a service to the sets of instances that get its traffic.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record DiscoveryChain
{
    public string ServiceName { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Namespace { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Datacenter { get; init; } = "";

    /// <summary>Identifies the overrides that changed the chain; empty if none did.</summary>
    [JsonField(OmitEmpty = true)]
    public string CustomizationHash { get; init; } = "";

    /// <summary>Whether no router, splitter or resolver is configured.</summary>
    [JsonField(OmitEmpty = true)]
    public bool Default { get; init; }

    [JsonField(OmitEmpty = true)]
    public string Protocol { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? ServiceMeta { get; init; }

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<EnvoyExtension>? EnvoyExtensions { get; init; }

    /// <summary>A key of <see cref="Nodes"/>.</summary>
    [JsonField(OmitEmpty = true)]
    public string StartNode { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, ChainNode>? Nodes { get; init; }

    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, ChainTarget>? Targets { get; init; }

    public IReadOnlyList<string>? AutoVirtualIPs { get; init; }

    public IReadOnlyList<string>? ManualVirtualIPs { get; init; }
}
