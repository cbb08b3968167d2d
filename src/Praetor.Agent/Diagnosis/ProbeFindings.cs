using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Operations;

namespace Praetor.Agent.Diagnosis;

/// <summary>Names the servers that respond but cannot do their work, and says what fails. Pure.</summary>
internal static class ProbeFindings
{
    /// <param name="servers">The Raft peers, each with its lasting fault.</param>
    public static IEnumerable<Finding> List(IReadOnlyList<(AgentStatus Server, ServerFault Fault)> servers)
    {
        // Without a leader, every server fails, and the finding no-leader has the remedy.
        if (servers.FirstOrDefault(static it => it.Server.Leader).Server is not { } leader)
        {
            return [];
        }

        var voters = servers.Where(static it => it.Server.Voter).ToList();
        if (voters.Count(static it => it.Fault == ServerFault.LeaderUnreachable) > voters.Count / 2)
        {
            var finding = Create(
                leader,
                ServerFault.NoResponse,
                (
                    "is the leader, but most servers cannot call it",
                    $"Check the firewall and the MTU for {leader.Address}. If you cannot repair them soon, stop that server"
                )
            );
            return [finding with { Severity = HealthStatus.Critical }];
        }

        return from it in servers
            where it.Fault != ServerFault.None
            select Create(it.Server, it.Fault, Describe(it.Server, it.Fault, leader));
    }

    private static (string Problem, string Remedy) Describe(
        AgentStatus server,
        ServerFault fault,
        AgentStatus leader
    ) =>
        fault switch
        {
            ServerFault.NoResponse => (
                "responds to small requests, but not to large ones, or not on new connections",
                $"Check the MTU and the firewall of the path to {server.Address}"
            ),
            ServerFault.NoLeader => (
                $"has no contact with the leader {leader.Node}",
                $"Check the firewall and the routes from the other servers to {server.Address}"
            ),
            ServerFault.LeaderUnreachable => (
                $"cannot call the leader {leader.Node}",
                $"Check the firewall and the MTU of the path from that server to {leader.Address}"
            ),
            ServerFault.Behind => (
                "does not keep up with the leader's log",
                "A server that has just started catches up automatically. Otherwise check its disk and its network, and read its log"
            ),
            _ => ($"reports the fault {fault.Format()}", "Read the server's log"),
        };

    private static Finding Create(AgentStatus server, ServerFault fault, (string Problem, string Remedy) text) =>
        new()
        {
            Severity = HealthStatus.Warning,
            Kind = FindingKinds.ServerFaulty,
            Node = server.Node,
            Problem = $"The server {server.Node} {text.Problem}",
            Remedy = text.Remedy,
            Detail = fault.Format(),
        };
}
