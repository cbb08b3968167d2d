using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Routing;

/// <summary>The entry <c>service-splitter</c>: which share of the requests to a service goes where.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceSplitter : ConfigEntryRecord, IConfigEntryRecord<ServiceSplitter>
{
    public string Kind { get; init; } = ConfigEntryKinds.ServiceSplitter;

    public string Name { get; init; } = "";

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
    public string? Fault() => SplitterRules.FaultOf(this);
}

/// <summary>One share of a <see cref="ServiceSplitter"/>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceSplit
{
    /// <summary>In percent, rounded to hundredths. The weights of an entry add up to 100.</summary>
    public float Weight { get; init; }

    /// <summary>Empty for the entry's own service.</summary>
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string ServiceSubset { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Namespace { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public HeaderChanges? RequestHeaders { get; init; }

    [JsonField(OmitEmpty = true)]
    public HeaderChanges? ResponseHeaders { get; init; }

    /// <summary>A weight rounded to hundredths, with the 32-bit arithmetic of Consul. The result is always finite.</summary>
    public static float Rounded(float weight) => Hundredths(weight) / 100f;

    internal static long Hundredths(float weight) => (long)MathF.Round(weight * 100f, MidpointRounding.AwayFromZero);
}
