using Praetor.Links;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Servers;

/// <summary>
/// The link to the servers with the rule of <c>max_stale</c>: an answer of a server that has not heard from the leader
/// for longer than the caller accepts is not used, and the leader is asked. As in Consul, the agent sees to it, so that
/// it holds with servers of either.
/// </summary>
public sealed class StalenessLimit(IServerLink inner) : IServerLink
{
    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        request is QueryOptions { AllowStale: true, MaxStaleDuration.Nanoseconds: > 0 } options
            ? ReadAsync(method, request, options, cancellationToken)
            : inner.CallAsync(method, request, cancellationToken);

    private async ValueTask<RpcResult<TReply>> ReadAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        QueryOptions options,
        CancellationToken cancellationToken
    )
    {
        var result = await inner.CallAsync(method, request, cancellationToken);
        if (
            result.Error is not null
            || result.Value is not QueryMeta meta
            || meta.LastContact <= options.MaxStaleDuration
        )
        {
            return result;
        }

        // The copy has the type of the request.
        var ofLeader = (TRequest)(object)(options with { AllowStale = false });
        return await inner.CallAsync(method, ofLeader, cancellationToken);
    }
}
