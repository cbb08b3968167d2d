using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Routing;

/// <summary>
/// The <c>service-splitter</c> config entry divides a service's requests among destinations by weight.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceSplitter : ConfigEntryRecord, IConfigEntryRecord<ServiceSplitter>
{
    /// <summary>The kind must be <c>service-splitter</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.ServiceSplitter;

    /// <inheritdoc cref="ServiceResolver.Name"/>
    public string Name { get; init; } = "";

    /// <summary>The destinations, each with its percentage of the requests. This field is required.</summary>
    public IReadOnlyList<ServiceSplit>? Splits { get; init; }

    /// <inheritdoc/>
    public ServiceSplitter Normalize() =>
        this with
        {
            Kind = ConfigEntryKinds.ServiceSplitter,
            Splits = Splits
                ?.Select(static split => split with { Weight = ServiceSplit.Rounded(split.Weight) })
                .ToList(),
        };

    /// <inheritdoc/>
    public string? Fault() => SplitterRules.Validate(this);
}

/// <summary>One weighted destination of a <see cref="ServiceSplitter"/>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceSplit
{
    /// <summary>
    /// The percentage of the requests, rounded to two decimal places. The weights of all splits must add up to 100. The
    /// default is <c>0</c>.
    /// </summary>
    public float Weight { get; init; }

    /// <inheritdoc cref="ServiceRouteDestination.Service"/>
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    /// <inheritdoc cref="ServiceRouteDestination.ServiceSubset"/>
    [JsonField(OmitEmpty = true)]
    public string ServiceSubset { get; init; } = "";

    /// <summary>Praetor has no namespaces. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string Namespace { get; init; } = "";

    /// <summary>Praetor has no admin partitions. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    /// <inheritdoc cref="ServiceRouteDestination.RequestHeaders"/>
    [JsonField(OmitEmpty = true)]
    public HeaderChanges? RequestHeaders { get; init; }

    /// <inheritdoc cref="ServiceRouteDestination.ResponseHeaders"/>
    [JsonField(OmitEmpty = true)]
    public HeaderChanges? ResponseHeaders { get; init; }

    /// <summary>
    /// A weight rounded to hundredths, with the 32-bit arithmetic of Consul. The result is always finite.
    /// </summary>
    public static float Rounded(float weight) => Hundredths(weight) / 100f;

    internal static long Hundredths(float weight) => (long)MathF.Round(weight * 100f, MidpointRounding.AwayFromZero);
}
