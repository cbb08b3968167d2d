using Praetor.Model.Rpc;

namespace Praetor.ServerCalls;

/// <summary>
/// Sends an agent's calls to a server. A server agent makes the calls in its own process, and a client agent makes them
/// by RPC. The executable gives the agent the matching implementation. The HTTP API and DNS also call servers only
/// through this interface.
/// </summary>
public interface IServerLink
{
    /// <summary>Sends a request to a server and waits for the reply.</summary>
    /// <remarks>
    /// <para>
    /// The server that receives the request forwards it if necessary. Writes and reads that are not stale go to the
    /// leader, and a request that names another datacenter goes to that datacenter. A blocking query returns a value
    /// when the index exceeds the query's minimum index, or when the wait time has passed.
    /// </para>
    /// <para>
    /// An error that Consul would return is in <see cref="RpcResult{T}.Error"/>, and is never thrown. The error's
    /// <see cref="RpcError.Code"/> says whether a write that failed may nevertheless have been
    /// applied. The link itself never causes a write to be applied twice. A successful write is on the disks of a
    /// quorum. Every later call to the same servers sees that write, unless the call allows a stale reply.
    /// </para>
    /// <para>Calls may run concurrently, and the link does not preserve their order.</para>
    /// </remarks>
    /// <param name="method">The method to call, which is one of <see cref="ServerMethods"/>.</param>
    /// <param name="request">The link does not change the request, but may keep it until the reply arrives.</param>
    /// <param name="cancellationToken">Cancels the wait. The server may still execute the request.</param>
    /// <exception cref="OperationCanceledException">The caller cancelled the call.</exception>
    ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    );
}
