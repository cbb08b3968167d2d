using System.Net;
using Praetor.Links;
using Praetor.Model.Machines;
using Praetor.Model.Rpc;

namespace Praetor.Rpc.Port;

/// <summary>Writes the client's address into a request to join. The leader logs that address, and may get the request through another server.</summary>
internal sealed class JoinSourceLink(IServerLink inner, IPAddress client) : IServerLink
{
    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        inner.CallAsync(
            method,
            request is MachineRequest join && join with { Source = $"{client}" } is TRequest stamped
                ? stamped
                : request,
            cancellationToken
        );
}
