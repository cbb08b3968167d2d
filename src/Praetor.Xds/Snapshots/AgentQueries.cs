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
        return query is InstancesQuery && node.IsShared && asker.Token.Length > 0
            ? AskWhileRightsHoldAsync(query, asking, asker, cancellationToken)
            : query.AskAsync(asking, cancellationToken);
    }

    /// <summary>A denial once the token has other rights than its scope: a subscription would omit new instances without saying so.</summary>
    private async ValueTask<RpcResult<Answer>> AskWhileRightsHoldAsync(
        IQuery query,
        Asking asking,
        Scope asker,
        CancellationToken cancellationToken
    )
    {
        using var watch = agent.TokenResolver.Watch(asker.Token, asker.Rights);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(watch.Changed, cancellationToken);
        try
        {
            return await agent.TokenResolver.StillHasAsync(asker.Token, asker.Rights, ended.Token)
                ? await query.AskAsync(asking, ended.Token)
                : RpcError.PermissionDenied;
        }
        catch (OperationCanceledException) when (watch.Changed.IsCancellationRequested)
        {
            // Another token takes the query over.
            return RpcError.PermissionDenied;
        }
    }
}
