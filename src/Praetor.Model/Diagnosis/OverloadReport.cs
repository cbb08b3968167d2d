using Praetor.Foundation.Wire;

namespace Praetor.Model.Diagnosis;

/// <summary>What an overloaded agent reports about itself.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record OverloadReport
{
    /// <summary>The live heap as a percentage of the heap limit; 0 unless the agent is under memory pressure.</summary>
    public int MemoryPercent { get; init; }

    /// <summary>The requests that limits have rejected in about the last 20 seconds.</summary>
    public IReadOnlyList<RejectedRequests>? Rejected { get; init; }

    /// <summary>Descriptions of the clients that use the most processor time or have the most open requests.</summary>
    public IReadOnlyList<string>? Clients { get; init; }
}

/// <summary>The requests that one limit has rejected.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record RejectedRequests
{
    /// <summary>
    /// <c>size_limit</c>, <c>proxy_size</c>, <c>state_quota</c>, <c>queue_timeout</c>, <c>request_memory</c> or
    /// <c>memory_pressure</c>.
    /// </summary>
    public string Reason { get; init; } = "";

    /// <summary>The number of requests.</summary>
    public long Count { get; init; }
}
