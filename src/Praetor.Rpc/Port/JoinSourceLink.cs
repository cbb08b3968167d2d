using System.Net;
using Praetor.Model.Machines;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Rpc.Port;

/// <summary>
/// Appends the client's address to <see cref="MachineRequest.Source"/>, so that the leader can log where a request to
/// join came from.
/// </summary>
internal sealed class JoinSourceLink(IServerLink inner, IPAddress client) : IServerLink
{
    // Room for the IPv6 addresses of the node and of several servers. Older text is dropped.
    private const int LengthMax = 200;

    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        inner.CallAsync(
            method,
            request is MachineRequest join && WithSource(join, client) is TRequest stamped ? stamped : request,
            cancellationToken
        );

    internal static MachineRequest WithSource(MachineRequest join, IPAddress client)
    {
        var earlier = join.Source[Math.Max(0, join.Source.Length - LengthMax)..];
        return join with { Source = earlier.Length > 0 ? $"{earlier},{client}" : $"{client}" };
    }
}
