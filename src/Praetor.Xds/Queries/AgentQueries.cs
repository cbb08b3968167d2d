using Praetor.Agent;
using Praetor.Model.Rpc;
using Praetor.Xds.Graph;

namespace Praetor.Xds.Queries;

/// <summary>Executes queries through the agent, with the ACL token of a scope.</summary>
internal sealed class AgentQueries(LocalAgent agent, TimeProvider time)
{
    /// <summary>Executes a node's query once. Implements <see cref="FetchQuery"/>.</summary>
    public ValueTask<RpcResult<QueryResult>> FetchAsync(
        GraphNode node,
        Scope queryScope,
        ulong index,
        CancellationToken cancellationToken
    )
    {
        var query = (IQuery)node.Key!; // Only the nodes of queries are fetched.
        var context = new QueryContext(agent, time, queryScope.Token, index)
        {
            SoleReader = node.IsShared ? null : queryScope.Permissions,
        };
        return query is InstancesQuery instances && node.IsShared && queryScope.Token.Length > 0
            ? FetchWhileTokenSharesAsync(instances, context, cancellationToken)
            : query.FetchAsync(context, cancellationToken);
    }

    /// <summary>
    /// Returns a denial as soon as the token may no longer read all results. A subscription would otherwise omit new
    /// instances without reporting it.
    /// </summary>
    private async ValueTask<RpcResult<QueryResult>> FetchWhileTokenSharesAsync(
        InstancesQuery query,
        QueryContext context,
        CancellationToken cancellationToken
    )
    {
        var tokens = agent.TokenResolver;
        while (
            (await tokens.ResolveAsync(context.Token, cancellationToken)).TryGet(out var permissions, out _)
            && SharedScopes.MayQuery(permissions, query)
        )
        {
            using var watch = tokens.Watch(context.Token, permissions);
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(watch.Changed, cancellationToken);
            try
            {
                return await query.FetchAsync(context, ended.Token);
            }
            catch (OperationCanceledException) when (watch.Changed.IsCancellationRequested)
            {
                // The new permissions decide whether the query continues with this token.
                context = context with
                {
                    Index = 0,
                };
            }
        }

        return RpcError.PermissionDenied;
    }
}
