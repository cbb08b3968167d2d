using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Routing;

/// <summary>Where requests go when a subset has no healthy instance.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ResolverFailover
{
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string ServiceSubset { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Namespace { get; init; } = "";

    /// <summary>In the order in which they are tried.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Datacenters { get; init; }

    /// <summary>In the order in which they are tried. Excludes service, subset and datacenters.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<FailoverTarget>? Targets { get; init; }

    [JsonField(OmitEmpty = true)]
    public FailoverPolicy? Policy { get; init; }

    /// <summary>For one target in each member of the group. Excludes subset, datacenters and targets.</summary>
    [JsonField(OmitEmpty = true)]
    public string SamenessGroup { get; init; } = "";
}

/// <summary>One target of a <see cref="ResolverFailover"/>. An empty field keeps the value of the request.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record FailoverTarget
{
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string ServiceSubset { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Namespace { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Datacenter { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Peer { get; init; } = "";
}
