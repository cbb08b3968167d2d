using Praetor.Consensus.Driver;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Server.Requests;

/// <summary>
/// The entry point for this server's requests. It rejects requests above the rate limits, and measures the others if
/// that is configured.
/// </summary>
/// <param name="inner">Serves the requests.</param>
/// <param name="limiter">The rate limits, which all entry points share.</param>
/// <param name="raft">Says whether this server leads.</param>
/// <param name="metrics">Measures the calls.</param>
/// <param name="origin">The value of Consul's metric label <c>rpc_type</c>.</param>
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
        if (limiter.Admit(method) is { } rejection)
        {
            return ValueTask.FromResult<RpcResult<TReply>>(rejection);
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
