using Praetor.Model.Membership;
using Praetor.Model.Rpc;

namespace Praetor.ServerCalls;

/// <summary>Calls the RPC methods of other servers over the network. The caller chooses the server.</summary>
public interface IRemoteServers
{
    /// <summary>Calls one server and waits for its reply.</summary>
    /// <remarks>
    /// An error of the method comes back as the server wrote it, without a prefix. If no connection can be made the
    /// code is <see cref="RpcErrorCode.ServerUnreachable"/> and the request was not sent. If the connection breaks
    /// after the request was sent, the code is <see cref="RpcErrorCode.Interrupted"/>.
    /// </remarks>
    /// <param name="server">The server to call.</param>
    /// <param name="method">The method.</param>
    /// <param name="request">The request. A blocking query may take its full wait time.</param>
    /// <param name="cancellationToken">Cancels the wait, and also a blocking query on the other server.</param>
    ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Reports that the caller has cancelled a write because it considers the server lost. If the server is silent, the
    /// write is then discarded before it can arrive late, even though that fails the other writes on its connection.
    /// </summary>
    void GiveUpWrites(ServerAddress server) { }
}
