using Praetor.Consensus.Driver;
using Praetor.Links;
using Praetor.Model.Rpc;

namespace Praetor.Server.Requests;

/// <summary>
/// Where requests enter this server: refuses those above the limits, and measures the others if the configuration asks
/// for it.
/// </summary>
/// <param name="inner">Answers them.</param>
/// <param name="limiter">The limits, which all ways into the server share.</param>
/// <param name="raft">Says whether this server leads.</param>
/// <param name="metrics">Measures the calls.</param>
/// <param name="origin">Consul's word for where the requests come from.</param>
internal sealed class IncomingLink(
    IServerLink inner,
    RequestLimiter limiter,
    RaftNode raft,
    RequestMetrics metrics,
    string origin
) : IServerLink
{
    /// <summary>Requests of this agent.</summary>
    public const string Internal = "internal";

    /// <summary>Requests of other agents and servers.</summary>
    public const string Remote = "net/rpc";

    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        if (limiter.FaultOf(method) is { } refusal)
        {
            return ValueTask.FromResult<RpcResult<TReply>>(refusal);
        }

        if (metrics.MeasuresCalls)
        {
            return MeasureAsync(method, request, cancellationToken);
        }

        return inner.CallAsync(method, request, cancellationToken);
    }

    private async ValueTask<RpcResult<TReply>> MeasureAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        var began = metrics.Now;
        var result = await inner.CallAsync(method, request, cancellationToken);
        metrics.RecordResponse(
            method.Name,
            origin,
            request is QueryOptions,
            raft.View.IsLeader,
            result.Error is not null,
            began
        );
        return result;
    }
}
