using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;

namespace Praetor.Agent.Diagnosis;

/// <summary>Converts the problems of agents to findings. Nodes with the same problem share a finding. Pure.</summary>
internal static class ProblemFindings
{
    private const string SetDnsToken =
        "If the node was set up with `init` or `join`, run `praetor settings dns on`. Otherwise, create an ACL token "
        + "with service:read and node:read, and run on each affected node: praetor acl set-agent-token dns TOKEN";

    public static IEnumerable<Finding> FromProblems(IEnumerable<AgentProblem> problems) =>
        problems
            .GroupBy(static it => (it.Kind, it.Service))
            .Select(static same =>
                same.Key.Kind switch
                {
                    AgentProblem.Rejected => DescribeRejected([.. same]),
                    AgentProblem.CutOff => DescribeCutOff([.. same]),
                    _ => DescribeDns([.. same]),
                }
            );

    /// <summary>A cluster that never had a DNS token may not use DNS, so that is only a warning.</summary>
    public static Finding DescribeDns(List<AgentProblem> same)
    {
        var isMissing = same[0].Kind == AgentProblem.DnsTokenMissing;
        return new Finding
        {
            Severity = isMissing ? HealthStatus.Warning : HealthStatus.Critical,
            Kind = FindingKinds.Dns,
            Problem = $"DNS cannot resolve services on {FormatNodes(same)}",
            Detail = same[0].Kind switch
            {
                AgentProblem.DnsTokenMissing => $"DNS has no ACL token, and the anonymous token lacks {same[0].Reason}",
                AgentProblem.DnsTokenDenied => $"The ACL token of DNS lacks {same[0].Reason}",
                _ => "The ACL token of DNS does not exist. It may have been deleted, or may have expired",
            },
            Remedy = isMissing ? $"{SetDnsToken}. If you do not use DNS, set ports.dns to -1" : SetDnsToken,
            Node = same[0].Node,
        };
    }

    private static Finding DescribeRejected(List<AgentProblem> same)
    {
        var subject = same[0].Service.Length > 0 ? $"The service {same[0].Service}" : "The local state";
        return new Finding
        {
            Severity = HealthStatus.Critical,
            Kind = FindingKinds.Unsynced,
            Problem = $"{subject} on {FormatNodes(same)} cannot be synced to the catalog",
            Detail = same[0].Reason,
            Remedy =
                "Correct the registration or its ACL token. Then run `praetor reload` on the node, or register the "
                + "service again. If `praetor services add` has set up the service, create a new token with `praetor "
                + "services token`, and run `praetor services update` with that token",
            Service = same[0].Service,
            Node = same[0].Node,
        };
    }

    private static Finding DescribeCutOff(List<AgentProblem> same) =>
        new()
        {
            Severity = HealthStatus.Critical,
            Kind = FindingKinds.Unsynced,
            Problem = $"The agent on {FormatNodes(same)} cannot reach the servers",
            Detail = "The catalog may have an outdated status for the services of that agent",
            Remedy = "Run `praetor status` on the node. A firewall may block the servers' RPC port",
            Node = same[0].Node,
        };

    private static string FormatNodes(List<AgentProblem> same) =>
        ClusterFindings.FormatList([.. same.Select(static it => it.Node).Order(StringComparer.Ordinal)]);
}
