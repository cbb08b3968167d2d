using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Servers;

/// <summary>
/// A link that enforces <c>max_stale</c>. If a server's last contact with the leader is older than the client accepts,
/// the read is repeated at the leader. As in Consul, the agent does this, so it works with both Consul and Praetor
/// servers.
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
