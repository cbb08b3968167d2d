using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>What the built-in proxies have observed between two services. Rates are requests and new TCP connections a second.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record EdgeTraffic
{
    [JsonField(Ignore = true)]
    public string Source { get; init; } = "";

    [JsonField(Ignore = true)]
    public string Destination { get; init; } = "";

    /// <summary>Of all calls, with those that failed or were denied.</summary>
    public double Rate { get; init; }

    public double FailedRate { get; init; }

    public double DeniedRate { get; init; }

    /// <summary>What the destination's proxies have let pass; null for nothing.</summary>
    public IntentionHits? Allowed { get; init; }

    /// <summary>What the destination's proxies have denied; null for nothing.</summary>
    public IntentionHits? Denied { get; init; }

    /// <summary>Where the source's proxies have routed the calls, by name.</summary>
    public IReadOnlyList<SubsetRate>? Subsets { get; init; }
}

/// <summary>The calls with one decision, since the proxies started.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record IntentionHits
{
    public long Count { get; init; }

    public GoTime Last { get; init; } = GoTime.Zero;
}

/// <summary>The calls a second to one subset of a service.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record SubsetRate
{
    /// <summary>Empty for the whole service.</summary>
    public string Name { get; init; } = "";

    public double Rate { get; init; }
}

/// <summary>Answers <c>Praetor.ListTraffic</c>.</summary>
[WireRecord]
public sealed partial record ReportedTraffic : QueryMeta
{
    public IReadOnlyList<EdgeTraffic>? Edges { get; init; }
}
