using Praetor.Foundation.Wire;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>
/// The calls between two services that the proxies of one of them have counted during the leader's term. The numbers
/// are floating-point numbers, as in Prometheus, so that no report can make them overflow.
/// </summary>
[WireRecord]
public sealed partial record CallTotal
{
    public string Source { get; init; } = "";

    /// <summary>Empty if the calls have no route, or if their destination is not a service.</summary>
    public string Destination { get; init; } = "";

    /// <summary>Whether the destination's proxies have counted the calls, and not the source's proxies.</summary>
    public bool IsInbound { get; init; }

    /// <summary>The number of calls for each of <see cref="CallOutcomes.All"/>.</summary>
    public IReadOnlyList<double>? Outcomes { get; init; }

    /// <summary>The sums of <see cref="CallCount.Buckets"/>; null if no proxy has reported any.</summary>
    public IReadOnlyList<double>? Buckets { get; init; }

    /// <summary>The sum of the times in <see cref="Buckets"/>.</summary>
    public double Seconds { get; init; }
}

/// <summary>The reply of <c>Praetor.ListCallTotals</c>.</summary>
[WireRecord]
public sealed partial record CallTotalsReply : QueryMeta
{
    public IReadOnlyList<CallTotal>? Totals { get; init; }

    /// <summary>How many totals the reply omits because of its size limit.</summary>
    public int Omitted { get; init; }
}
