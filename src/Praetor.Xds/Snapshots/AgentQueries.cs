using Praetor.Agent;
using Praetor.Model.Rpc;

namespace Praetor.Xds.Snapshots;

/// <summary>Asks queries through the agent, with the token of a scope.</summary>
internal sealed class AgentQueries(LocalAgent agent, TimeProvider time)
{
    /// <summary>An <see cref="AskQuery"/>.</summary>
    public ValueTask<RpcResult<Answer>> AskAsync(
        FactNode node,
        Scope asker,
        ulong index,
        CancellationToken cancellationToken
    )
    {
        var query = (IQuery)node.Fact!; // Only queries are asked.
        var asking = new Asking(agent, time, asker.Token, index) { SoleReader = node.IsShared ? null : asker.Rights };
        return query is InstancesQuery instances && node.IsShared && asker.Token.Length > 0
            ? AskWhileTokenSharesAsync(instances, asking, cancellationToken)
            : query.AskAsync(asking, cancellationToken);
    }

    /// <summary>A denial once the token may no longer read all answers: a subscription would omit new instances without saying so.</summary>
    private async ValueTask<RpcResult<Answer>> AskWhileTokenSharesAsync(
        InstancesQuery query,
        Asking asking,
        CancellationToken cancellationToken
    )
    {
        var tokens = agent.TokenResolver;
        while (
            (await tokens.ResolveAsync(asking.Token, cancellationToken)).TryGet(out var rights, out _)
            && SharedScopes.MayAsk(rights, query)
        )
        {
            using var watch = tokens.Watch(asking.Token, rights);
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(watch.Changed, cancellationToken);
            try
            {
                return await query.AskAsync(asking, ended.Token);
            }
            catch (OperationCanceledException) when (watch.Changed.IsCancellationRequested)
            {
                // The new rights decide whether the token goes on.
                asking = asking with
                {
                    Index = 0,
                };
            }
        }

        return RpcError.PermissionDenied;
    }
}
