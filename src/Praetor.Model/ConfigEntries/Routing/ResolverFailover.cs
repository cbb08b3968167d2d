using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Routing;

/// <summary>Where requests go when a subset has no healthy instance.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ResolverFailover
{
    /// <summary>The service to fail over to. The default is the same service.</summary>
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    /// <summary>The subset to fail over to.</summary>
    [JsonField(OmitEmpty = true)]
    public string ServiceSubset { get; init; } = "";

    /// <summary>Praetor has no namespaces. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string Namespace { get; init; } = "";

    /// <summary>The datacenters to fail over to, in order of preference.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Datacenters { get; init; }

    /// <summary>
    /// The targets to fail over to, in order of preference. You cannot also set <c>Service</c>, <c>ServiceSubset</c> or
    /// <c>Datacenters</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<FailoverTarget>? Targets { get; init; }

    /// <summary>Defines the order in which the proxy tries the targets.</summary>
    [JsonField(OmitEmpty = true)]
    public FailoverPolicy? Policy { get; init; }

    /// <summary>
    /// Fails over to the members of this sameness group. You cannot also set <c>ServiceSubset</c>, <c>Datacenters</c>
    /// or <c>Targets</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string SamenessGroup { get; init; } = "";
}

/// <summary>One target of a <see cref="ResolverFailover"/>. An empty field keeps the value of the request.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record FailoverTarget
{
    /// <inheritdoc cref="ResolverFailover.Service"/>
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    /// <inheritdoc cref="ResolverFailover.ServiceSubset"/>
    [JsonField(OmitEmpty = true)]
    public string ServiceSubset { get; init; } = "";

    /// <summary>Praetor has no admin partitions. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    /// <summary>Praetor has no namespaces. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string Namespace { get; init; } = "";

    /// <summary>The datacenter to fail over to. The default is the same datacenter.</summary>
    [JsonField(OmitEmpty = true)]
    public string Datacenter { get; init; } = "";

    /// <summary>
    /// The cluster peer to fail over to. You cannot also set <c>ServiceSubset</c> or <c>Datacenter</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Peer { get; init; } = "";
}
