using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using Praetor.ServerCalls;

namespace Praetor.Server.Acl.Resolution;

/// <summary>
/// Calls a server of the primary datacenter, for tokens that this server does not have and for certificates.
/// </summary>
internal sealed class PrimaryLink(RequestForwarding forwarding, ServerSettings settings) : IServerLink
{
    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) => forwarding.ToDatacenterAsync(settings.PrimaryDatacenter, method, request, cancellationToken);
}
