using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Routing;

/// <summary>The entry <c>service-resolver</c>: which instances answer for a service.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceResolver : ConfigEntryRecord, IConfigEntryRecord<ServiceResolver>
{
    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration ConnectTimeout { get; init; }

    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration RequestTimeout { get; init; }

    public string Kind { get; init; } = ConfigEntryKinds.ServiceResolver;

    public string Name { get; init; } = "";

    /// <summary>The subset for callers that name none; empty for all instances.</summary>
    [JsonField(OmitEmpty = true)]
    public string DefaultSubset { get; init; } = "";

    /// <summary>The subsets of the service's instances, by their names.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, ServiceSubset>? Subsets { get; init; }

    [JsonField(OmitEmpty = true)]
    public ResolverRedirect? Redirect { get; init; }

    /// <summary>By the name of a subset, or <c>*</c> for every subset.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, ResolverFailover>? Failover { get; init; }

    [JsonField(OmitEmpty = true)]
    public LocalityPriority? PrioritizeByLocality { get; init; }

    [JsonField(OmitEmpty = true)]
    public LoadBalancer? LoadBalancer { get; init; }

    /// <summary>Whether the entry defines the subset. The empty name, which stands for all instances, always exists.</summary>
    public bool HasSubset(string name) => name.Length == 0 || Subsets?.ContainsKey(name) == true;

    /// <inheritdoc/>
    public ServiceResolver Normalize() => this with { Kind = ConfigEntryKinds.ServiceResolver };

    /// <inheritdoc/>
    public string? Fault() => ResolverRules.FaultOf(this);
}

/// <summary>A part of the instances of a service.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceSubset
{
    /// <summary>A filter expression over an instance with its node and checks.</summary>
    [JsonField(OmitEmpty = true)]
    public string Filter { get; init; } = "";

    /// <summary>Whether an instance with a warning counts as unhealthy.</summary>
    [JsonField(OmitEmpty = true)]
    public bool OnlyPassing { get; init; }
}

/// <summary>The service that is resolved instead of the entry's own. An empty field keeps the value of the request.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ResolverRedirect
{
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string ServiceSubset { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Namespace { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Datacenter { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Peer { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string SamenessGroup { get; init; } = "";
}
