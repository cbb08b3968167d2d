using Praetor.Foundation.Wire;

namespace Praetor.Model.Diagnosis;

/// <summary>The busiest clients of one agent.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record AgentClients
{
    /// <summary>The node name of the agent.</summary>
    public string Node { get; init; } = "";

    /// <summary>Why the agent has not reported its clients. The text is empty if the agent has reported them.</summary>
    public string Error { get; init; } = "";

    /// <summary>Up to 20 clients, starting with the highest request rate.</summary>
    public IReadOnlyList<BusyClient>? Clients { get; init; }
}

/// <summary>What one ACL token or address has used of an agent in the last complete period of about ten seconds.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record BusyClient
{
    /// <summary>The accessor ID of the ACL token. The ID is empty if the agent knows the client only by its address.</summary>
    public string AccessorID { get; init; } = "";

    /// <summary>The IP address from which the client's last request came.</summary>
    public string Address { get; init; } = "";

    /// <summary>Whether the figures are about the TLS handshakes of the address, and not about its requests.</summary>
    public bool Handshakes { get; init; }

    /// <summary>The rate of HTTP, RPC and gRPC requests.</summary>
    public double RequestsPerSecond { get; init; }

    /// <summary>The time that the requests have run, as a percentage of one processor. Vital requests may not count.</summary>
    public double ProcessorPercent { get; init; }

    /// <summary>How many blocking queries, streams and other slow requests are open now.</summary>
    public int OpenRequests { get; init; }
}
