using Praetor.Acl.Authorizer;
using Praetor.Mesh.Findings;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Rpc;
using Praetor.Model.Summaries;

namespace Praetor.Agent.Diagnosis;

/// <summary>
/// Collects the findings about the services, nodes and calls of a datacenter, for <c>praetor status</c> and for the web
/// UI. Thread-safe.
/// </summary>
public static class FindingSurvey
{
    /// <param name="agent">This agent.</param>
    /// <param name="request">The datacenter, the client's token, and whether any server may respond.</param>
    /// <param name="permissions">The permissions of the client's token.</param>
    /// <param name="cancellationToken">The client has disconnected.</param>
    public static async ValueTask<RpcResult<List<Finding>>> RunAsync(
        LocalAgent agent,
        DCSpecificRequest request,
        Authorizer permissions,
        CancellationToken cancellationToken
    )
    {
        var isLocal = request.Datacenter == agent.Config.Node.Datacenter;
        var listed =
            isLocal && agent.Pools.HasConsulServer
                ? await FromCatalogAsync(agent, request, cancellationToken)
                : await agent.Server.CallAsync(FindingMethods.List, request, cancellationToken);
        if (listed.Error is { IsUnknownMethod: true })
        {
            listed = await FromCatalogAsync(agent, request, cancellationToken);
        }

        if (!listed.TryGet(out var reply, out var error))
        {
            return error;
        }

        IEnumerable<AgentProblem> problems = reply.Problems ?? [];
        if (isLocal)
        {
            // The leader's copy is a few seconds old, and is missing if the agent's own token is rejected.
            var own = await OwnProblems.CollectAsync(agent, cancellationToken);
            problems = problems
                .Where(it => it.Node != agent.Config.Node.Name)
                .Concat(own.Concat(CutOffAgents.ListProblems(agent)).Where(permissions.CanReadProblem));
        }

        return FindingKinds.Ranked([.. reply.Findings ?? [], .. ProblemFindings.FromProblems(problems)]);
    }

    /// <summary>A Consul server has only the health checks.</summary>
    private static async ValueTask<RpcResult<FindingsReply>> FromCatalogAsync(
        LocalAgent agent,
        DCSpecificRequest request,
        CancellationToken cancellationToken
    ) =>
        (await agent.Server.CallAsync(CatalogMethods.NodeDump, request, cancellationToken)).TryGet(
            out var reply,
            out var error
        )
            ? new FindingsReply
            {
                Findings =
                [
                    .. CatalogFindings.Examine(ReadableCatalog.FromNodeDumps(reply.Dump ?? []), static _ => false),
                ],
            }
            : error;
}
