using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Diagnosis;

/// <summary>The methods that collect the findings of a datacenter. Consul's servers do not have them.</summary>
public static class FindingMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Only the leader has the reports of agents and proxies, so a stale reply may lack them.</summary>
    public static readonly RpcMethod<DCSpecificRequest, FindingsReply> List = Family.Add<
        DCSpecificRequest,
        FindingsReply
    >("Praetor.ListFindings", MethodTraits.Read);

    public static readonly RpcMethod<DismissRequest, EmptyReply> Dismiss = Family.Add<DismissRequest, EmptyReply>(
        "Praetor.DismissFinding",
        MethodTraits.Write
    );

    public static readonly RpcMethod<ProblemReport, EmptyReply> ReportProblems = Family.Add<ProblemReport, EmptyReply>(
        "Praetor.ReportProblems",
        MethodTraits.Write
    );

    /// <summary>The permission that the request's token lacks for DNS; empty if it lacks none.</summary>
    public static readonly RpcMethod<DCSpecificRequest, string> CheckDnsToken = Family.Add<DCSpecificRequest, string>(
        "Praetor.CheckDNSToken",
        MethodTraits.Read,
        WireCodecs.Text
    );
}

/// <summary>The reply to <c>Praetor.ListFindings</c>.</summary>
[WireRecord]
public sealed partial record FindingsReply : QueryMeta
{
    public IReadOnlyList<Finding>? Findings { get; init; }

    /// <summary>The requesting agent makes findings of these, because it knows its own problems sooner.</summary>
    public IReadOnlyList<AgentProblem>? Problems { get; init; }
}

/// <summary>The request of <c>Praetor.DismissFinding</c>.</summary>
[WireRecord]
public sealed partial record DismissRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    /// <summary>The <see cref="Finding.ID"/>.</summary>
    public string ID { get; init; } = "";
}
