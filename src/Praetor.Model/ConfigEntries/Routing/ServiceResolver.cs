using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Routing;

/// <summary>The <c>service-resolver</c> config entry selects the instances that receive a service's traffic.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceResolver : ConfigEntryRecord, IConfigEntryRecord<ServiceResolver>
{
    /// <summary>The timeout for connecting to an instance of the service. The default is <c>5s</c>.</summary>
    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration ConnectTimeout { get; init; }

    /// <summary>
    /// The timeout for a whole HTTP request. A negative value disables the timeout. The default is chosen by the proxy.
    /// </summary>
    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration RequestTimeout { get; init; }

    /// <summary>The kind must be <c>service-resolver</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.ServiceResolver;

    /// <summary>The name of the service that the config entry applies to. This field is required.</summary>
    public string Name { get; init; } = "";

    /// <summary>
    /// The subset that receives the traffic for which no subset is specified. The default is all instances.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string DefaultSubset { get; init; } = "";

    /// <summary>
    /// Named groups of the service's instances. A name consists of up to 63 lowercase letters, digits and dashes.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, ServiceSubset>? Subsets { get; init; }

    /// <summary>
    /// Sends all traffic for this service to another service, datacenter or cluster peer. You cannot also set
    /// <c>Failover</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public ResolverRedirect? Redirect { get; init; }

    /// <summary>
    /// Defines where traffic goes if no instance is healthy. Each key is the name of a subset, or <c>*</c> for all
    /// other cases.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, ResolverFailover>? Failover { get; init; }

    /// <summary>Defines whether proxies prefer instances in their own zone and region.</summary>
    [JsonField(OmitEmpty = true)]
    public LocalityPriority? PrioritizeByLocality { get; init; }

    /// <summary>Defines how a proxy chooses among the service's instances.</summary>
    [JsonField(OmitEmpty = true)]
    public LoadBalancer? LoadBalancer { get; init; }

    /// <summary>
    /// Whether the entry defines the subset. The empty name, which stands for all instances, always exists.
    /// </summary>
    public bool HasSubset(string name) => name.Length == 0 || Subsets?.ContainsKey(name) == true;

    /// <inheritdoc/>
    public ServiceResolver Normalize() => this with { Kind = ConfigEntryKinds.ServiceResolver };

    /// <inheritdoc/>
    public string? Fault() => ResolverRules.Validate(this);
}

/// <summary>Selects some of a service's instances.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceSubset
{
    /// <summary>
    /// A filter expression that selects the instances, for example <c>Service.Meta.version == v2</c>. The fields are
    /// those of <c>/v1/health/service</c>. The default is all instances.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Filter { get; init; } = "";

    /// <summary>Whether an instance with a check in the <c>warning</c> state counts as unhealthy.</summary>
    [JsonField(OmitEmpty = true)]
    public bool OnlyPassing { get; init; }
}

/// <summary>
/// The service that is resolved instead of the entry's own. An empty field keeps the value of the request.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ResolverRedirect
{
    /// <summary>The service to redirect to. The default is the same service.</summary>
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    /// <summary>The subset to redirect to. Also set <c>Service</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string ServiceSubset { get; init; } = "";

    /// <summary>Praetor has no namespaces. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string Namespace { get; init; } = "";

    /// <summary>Praetor has no admin partitions. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    /// <summary>The datacenter to redirect to. The default is the same datacenter.</summary>
    [JsonField(OmitEmpty = true)]
    public string Datacenter { get; init; } = "";

    /// <summary>
    /// The cluster peer to redirect to. Also set <c>Service</c>. You cannot also set <c>ServiceSubset</c> or
    /// <c>Datacenter</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Peer { get; init; } = "";

    /// <summary>
    /// Redirects to the first member of this sameness group, with failover to the other members. You cannot also set
    /// <c>ServiceSubset</c>, <c>Datacenter</c> or <c>Peer</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string SamenessGroup { get; init; } = "";
}
