using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;

namespace Praetor.ServerCalls.Probing;

/// <summary>Asks one server whether it can do its work. See docs/decisions/0023-one-probe-for-servers.md.</summary>
public static class SingleProbe
{
    /// <summary>
    /// A server replies from memory, and the call waits in no queue. This time therefore suffices for a busy server on
    /// another continent.
    /// </summary>
    public static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(2);

    /// <summary>Probes the server once. A server that does not reply in time has the fault <c>NoResponse</c>.</summary>
    /// <param name="timeout">Usually <see cref="ResponseTimeMax"/>.</param>
    public static async Task<ServerFault> FindFaultAsync(
        this IRemoteServers remote,
        ServerMember server,
        TimeSpan timeout,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var result = await CallDeadline.RunAsync(
            ended => CallAsync(remote, server, ended),
            timeout,
            time,
            cancellationToken
        );
        if (result.TryGet(out var fault, out var error))
        {
            return fault;
        }

        // A server that rejects the call is busy, and not broken. Moving its callers would overload the next server.
        return error.Kind == RpcErrorKind.RateLimited ? ServerFault.None : ServerFault.NoResponse;
    }

    private static async ValueTask<RpcResult<ServerFault>> CallAsync(
        IRemoteServers remote,
        ServerMember server,
        CancellationToken cancellationToken
    )
    {
        // Consul logs an error for each call of an unknown method.
        if (server.IsPraetor)
        {
            var result = await remote.CallAsync(
                server.Address,
                StatusMethods.Probe,
                ProbeRequest.Padded,
                cancellationToken
            );
            return result.TryGet(out var reply, out var failure)
                ? RpcResult.Success((ServerFault)reply.Fault)
                : failure;
        }

        // Consul can only say whether it knows a leader.
        var leader = await remote.CallAsync(server.Address, StatusMethods.Leader, new(), cancellationToken);
        return leader.TryGet(out var address, out var error)
            ? RpcResult.Success(address.Length > 0 ? ServerFault.None : ServerFault.NoLeader)
            : error;
    }
}
