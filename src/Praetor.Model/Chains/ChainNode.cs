using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Model.Chains;

/// <summary>A step of a discovery chain. Its type says which of routes, splits and resolver it has.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ChainNode
{
    /// <summary><c>router</c>, <c>splitter</c> or <c>resolver</c>.</summary>
    public string Type { get; init; } = "";

    public string Name { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<ChainRoute>? Routes { get; init; }

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<ChainSplit>? Splits { get; init; }

    [JsonField(OmitEmpty = true)]
    public ChainResolver? Resolver { get; init; }

    [JsonField(OmitEmpty = true)]
    public LoadBalancer? LoadBalancer { get; init; }
}

/// <summary>A route of a router, and the step that its requests take next.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ChainRoute
{
    [JsonField(OmitEmpty = true)]
    public ServiceRoute? Definition { get; init; }

    /// <summary>A key of <see cref="DiscoveryChain.Nodes"/>: a splitter or a resolver.</summary>
    [JsonField(OmitEmpty = true)]
    public string NextNode { get; init; } = "";
}

/// <summary>A share of the requests of a splitter, and the resolver that gets it.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ChainSplit
{
    /// <summary>Of nested splitters, the innermost split with the header changes of all.</summary>
    [JsonField(OmitEmpty = true)]
    public ServiceSplit? Definition { get; init; }

    /// <summary>In percent of the node's requests. After rounding, the weights of nested splitters may not add up to 100.</summary>
    [JsonField(OmitEmpty = true)]
    public float Weight { get; init; }

    /// <summary>A key of <see cref="DiscoveryChain.Nodes"/>.</summary>
    [JsonField(OmitEmpty = true)]
    public string NextNode { get; init; } = "";
}

/// <summary>The last step of a discovery chain.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ChainResolver
{
    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration ConnectTimeout { get; init; }

    /// <summary>Nanoseconds in JSON, as in Consul.</summary>
    [JsonField(OmitEmpty = true)]
    public GoDuration RequestTimeout { get; init; }

    [JsonField(OmitEmpty = true)]
    public bool Default { get; init; }

    /// <summary>A key of <see cref="DiscoveryChain.Targets"/>.</summary>
    [JsonField(OmitEmpty = true)]
    public string Target { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public ChainFailover? Failover { get; init; }
}

/// <summary>Where requests go when the target of a resolver has no healthy instance.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ChainFailover
{
    /// <summary>Keys of <see cref="DiscoveryChain.Targets"/>, in the order in which they are tried.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Targets { get; init; }

    [JsonField(OmitEmpty = true)]
    public FailoverPolicy? Policy { get; init; }
}
