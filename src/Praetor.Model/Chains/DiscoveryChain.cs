using Praetor.Foundation.Wire;
using Praetor.Model.Proxies;

namespace Praetor.Model.Chains;

/// <summary>The steps from the name of a service to the sets of instances that get its traffic.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record DiscoveryChain
{
    /// <summary>The name of the service at which the chain starts.</summary>
    public string ServiceName { get; init; } = "";

    /// <summary>The namespace, which is <c>default</c> in Praetor.</summary>
    [JsonField(OmitEmpty = true)]
    public string Namespace { get; init; } = "";

    /// <summary>The admin partition, which is <c>default</c> in Praetor.</summary>
    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    /// <summary>The datacenter for which the chain was compiled.</summary>
    [JsonField(OmitEmpty = true)]
    public string Datacenter { get; init; } = "";

    /// <summary>
    /// Identifies the overrides that changed the chain. The hash is empty if no override had an effect.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string CustomizationHash { get; init; } = "";

    /// <summary>Whether the service has no router, splitter or resolver.</summary>
    [JsonField(OmitEmpty = true)]
    public bool Default { get; init; }

    /// <summary>The protocol that all services in the chain use.</summary>
    [JsonField(OmitEmpty = true)]
    public string Protocol { get; init; } = "";

    /// <summary>The <c>Meta</c> of the service's <c>service-defaults</c> config entry.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? ServiceMeta { get; init; }

    /// <inheritdoc cref="ConnectProxyConfig.EnvoyExtensions"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<EnvoyExtension>? EnvoyExtensions { get; init; }

    /// <summary>The key of the first step in <c>Nodes</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string StartNode { get; init; } = "";

    /// <summary>The steps of the chain, by their keys.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, ChainNode>? Nodes { get; init; }

    /// <summary>The sets of instances at which the chain ends, by their IDs.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, ChainTarget>? Targets { get; init; }

    /// <summary>The virtual IP addresses that the servers have assigned to the service.</summary>
    public IReadOnlyList<string>? AutoVirtualIPs { get; init; }

    /// <summary>The virtual IP addresses that were assigned to the service manually.</summary>
    public IReadOnlyList<string>? ManualVirtualIPs { get; init; }
}
