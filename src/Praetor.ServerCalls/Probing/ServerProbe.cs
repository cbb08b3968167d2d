using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;

namespace Praetor.ServerCalls.Probing;

/// <summary>Asks one server whether it can do its work. See docs/decisions/0023-one-probe-for-servers.md.</summary>
public static class ServerProbe
{
    /// <summary>
    /// A server replies from memory, and the call waits in no queue. This time therefore suffices for a busy server on
    /// another continent.
    /// </summary>
    public static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(2);

    /// <summary>Returns one of the <see cref="ServerFaults"/>, or null if the server works.</summary>
    /// <param name="timeout">Usually <see cref="ResponseTimeMax"/>.</param>
    public static async Task<string?> FindFaultAsync(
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
            return fault.Length > 0 ? fault : null;
        }

        // A server that rejects the call is busy, and not broken. Moving its callers would overload the next server.
        return error.Kind == RpcErrorKind.RateLimited ? null : ServerFaults.NoResponse;
    }

    private static async ValueTask<RpcResult<string>> CallAsync(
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
            if (result.Error is not { IsUnknownMethod: true })
            {
                return result.TryGet(out var reply, out var failure) ? RpcResult.Success(reply.Fault) : failure;
            }
        }

        // Consul and 1.0.0-rc.2 can only say whether they know a leader.
        var leader = await remote.CallAsync(server.Address, StatusMethods.Leader, new(), cancellationToken);
        return leader.TryGet(out var address, out var error)
            ? RpcResult.Success(address.Length > 0 ? "" : ServerFaults.NoLeader)
            : error;
    }
}
