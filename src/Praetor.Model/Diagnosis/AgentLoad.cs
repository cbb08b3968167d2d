using Praetor.Foundation.Wire;

namespace Praetor.Model.Diagnosis;

/// <summary>The last hour of one agent: the answer of <c>/v1/praetor/load</c>.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record AgentLoad
{
    public string Node { get; init; } = "";

    /// <summary>Whether it is a server. Client agents have no commits, and do not count watchers.</summary>
    public bool Server { get; init; }

    /// <summary>One for each 10 seconds, the oldest first.</summary>
    public IReadOnlyList<LoadSample>? Samples { get; init; }
}

/// <summary>One interval of telemetry. Requests are per second, and levels are those at its end.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record LoadSample
{
    /// <summary>Its end, in seconds since 1970.</summary>
    public long Time { get; init; }

    public double HttpRequests { get; init; }

    public double RpcRequests { get; init; }

    public double DnsRequests { get; init; }

    /// <summary>The mean; 0 without a commit, as on a follower.</summary>
    public double CommitMilliseconds { get; init; }

    public double CommitMillisecondsMax { get; init; }

    /// <summary>Blocking queries and gRPC streams, such as subscriptions, that are open on this server.</summary>
    public long Watchers { get; init; }

    /// <summary>The resident memory of the process.</summary>
    public long MemoryBytes { get; init; }

    /// <summary>Of the file system of the data directory; 0 without one.</summary>
    public long DiskBytesFree { get; init; }
}
