using Praetor.Gossip.Serf;
using Praetor.Model.Diagnosis;

namespace Praetor.Agent.Diagnosis;

/// <summary>
/// Announces and finds the client agents that cannot reach the servers' RPC port although gossip works. The catalog
/// keeps the old health of their services. Such an agent cannot send a report, so it sets a Serf tag instead.
/// </summary>
internal static class CutOffAgents
{
    private const string Tag = "praetor_cut_off";

    /// <summary>Sets or removes this agent's tag, if its state has changed.</summary>
    public static async Task AnnounceAsync(LocalAgent agent, CancellationToken cancellationToken)
    {
        // While all servers are down, thousands of agents would gossip what every operator already knows.
        var isCutOff = agent is { IsCutOff: true, Config.Node.Server: false } && agent.Pools.AliveServers > 0;
        if (agent.Pools.Lan.View.Find(agent.Config.Node.Name) is not { } self || self.Tags.ContainsKey(Tag) == isCutOff)
        {
            return;
        }

        // If the tags have no room for another one, only this agent's log and its own status show the problem.
        await agent.Pools.Lan.ChangeTagAsync(Tag, _ => isCutOff ? "1" : null, cancellationToken);
    }

    public static IEnumerable<AgentProblem> ListProblems(LocalAgent agent) =>
        from member in agent.Pools.Lan.View.Members
        where member.Status == MemberStatus.Alive && member.Tags.ContainsKey(Tag)
        select new AgentProblem { Kind = AgentProblem.CutOff, Node = member.Name };
}
