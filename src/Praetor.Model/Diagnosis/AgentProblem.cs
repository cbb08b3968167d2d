using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Diagnosis;

/// <summary>A problem that only the affected agent can see. The agent reports it to the leader.</summary>
[WireRecord]
public sealed partial record AgentProblem
{
    /// <summary>The servers do not know the ACL token that the agent uses for DNS.</summary>
    public const string DnsTokenUnknown = "dns-token-unknown";

    /// <summary>The agent has no ACL token for DNS, and the anonymous token lacks a permission.</summary>
    public const string DnsTokenMissing = "dns-token-missing";

    /// <summary>The ACL token that the agent uses for DNS lacks a permission.</summary>
    public const string DnsTokenDenied = "dns-token-denied";

    /// <summary>The catalog has rejected a service, a check or the whole node.</summary>
    public const string Rejected = "rejected";

    /// <summary>The agent cannot reach a server. Other agents learn of this problem by gossip.</summary>
    public const string CutOff = "cut-off";

    /// <summary>The CA has not signed a leaf certificate. The leader makes the finding for this problem.</summary>
    public const string NotSigned = "not-signed";

    /// <summary>Long enough for a catalog error together with an instance ID.</summary>
    public const int ReasonLengthMax = 512;

    /// <summary>One of the constants above.</summary>
    public string Kind { get; init; } = "";

    /// <summary>The leader sets this field to the node that has sent the report.</summary>
    public string Node { get; init; } = "";

    /// <summary>The name of the rejected service; empty for all other problems.</summary>
    public string Service { get; init; } = "";

    /// <summary>The error of the catalog or the CA, or the permission that DNS lacks.</summary>
    public string Reason { get; init; } = "";

    /// <summary>When the first certificate that was not renewed expires. It is zero if a service has none.</summary>
    public GoTime Expires { get; init; } = GoTime.Zero;

    /// <summary>Estimates the size as the number of characters plus an allowance for the objects.</summary>
    public long Size() => Kind.Length + Node.Length + Service.Length + Reason.Length + 128L;
}

/// <summary>The problems of one agent (<c>Praetor.ReportProblems</c>). It replaces the previous report.</summary>
[WireRecord]
public sealed partial record ProblemReport : WriteRequest, IServerRequest
{
    /// <summary>An agent with more problems reports the first ones. Most have the same cause.</summary>
    public const int ProblemsMax = 32;

    public string Datacenter { get; init; } = "";

    public string Node { get; init; } = "";

    public IReadOnlyList<AgentProblem>? Problems { get; init; }

    /// <summary>
    /// How often an agent looks for problems, and repeats its report while it has any. Up to 6,000 agents together
    /// send at most 200 reports per second.
    /// </summary>
    public static TimeSpan IntervalFor(int members) => TimeSpan.FromSeconds(Math.Clamp(members / 200, 5, 30));
}
