using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Model.Chains;

/// <summary>A step of a discovery chain. Its type determines whether it has routes, splits or a resolver.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ChainNode
{
    /// <summary>The type of the step, which is <c>router</c>, <c>splitter</c> or <c>resolver</c>.</summary>
    public string Type { get; init; } = "";

    /// <summary>The name of the step within its type.</summary>
    public string Name { get; init; } = "";

    /// <summary>The routes of a router, in the order of evaluation.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<ChainRoute>? Routes { get; init; }

    /// <summary>The splits of a splitter.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<ChainSplit>? Splits { get; init; }

    /// <summary>The target and failover of a resolver.</summary>
    [JsonField(OmitEmpty = true)]
    public ChainResolver? Resolver { get; init; }

    /// <inheritdoc cref="ServiceResolver.LoadBalancer"/>
    [JsonField(OmitEmpty = true)]
    public LoadBalancer? LoadBalancer { get; init; }
}

/// <summary>A route of a router, and the step that its requests take next.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ChainRoute
{
    /// <summary>The route as the <c>service-router</c> defines it.</summary>
    [JsonField(OmitEmpty = true)]
    public ServiceRoute? Definition { get; init; }

    /// <summary>The key of the next step in the chain's <c>Nodes</c>. That step is a splitter or a resolver.</summary>
    [JsonField(OmitEmpty = true)]
    public string NextNode { get; init; } = "";
}

/// <summary>A share of the requests of a splitter, and the resolver that gets it.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ChainSplit
{
    /// <summary>
    /// The split as the <c>service-splitter</c> defines it. For nested splitters, this is the innermost split with the
    /// header changes of all levels.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public ServiceSplit? Definition { get; init; }

    /// <summary>
    /// The percentage of the splitter's requests. Because of rounding, the weights of nested splitters may not add up
    /// to 100.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public float Weight { get; init; }

    /// <summary>The key of the next step in the chain's <c>Nodes</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string NextNode { get; init; } = "";
}

/// <summary>The last step of a discovery chain.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ChainResolver
{
    /// <inheritdoc cref="ServiceResolver.ConnectTimeout"/>
    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration ConnectTimeout { get; init; }

    /// <inheritdoc cref="ServiceRouteDestination.RequestTimeout"/>
    [JsonField(OmitEmpty = true)]
    public GoDuration RequestTimeout { get; init; }

    /// <summary>Whether the step uses default settings because no <c>service-resolver</c> configures it.</summary>
    [JsonField(OmitEmpty = true)]
    public bool Default { get; init; }

    /// <summary>The key of the primary target in the chain's <c>Targets</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string Target { get; init; } = "";

    /// <summary>Defines where traffic goes if the primary target has no healthy instance.</summary>
    [JsonField(OmitEmpty = true)]
    public ChainFailover? Failover { get; init; }
}

/// <summary>Where requests go when the target of a resolver has no healthy instance.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ChainFailover
{
    /// <summary>Keys in the chain's <c>Targets</c>, in the order in which the proxy tries them.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Targets { get; init; }

    /// <inheritdoc cref="ResolverFailover.Policy"/>
    [JsonField(OmitEmpty = true)]
    public FailoverPolicy? Policy { get; init; }
}
