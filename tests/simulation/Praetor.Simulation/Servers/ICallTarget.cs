using Praetor.Model.Rpc;

namespace Praetor.Simulation.Servers;

/// <summary>Where a simulated client sends its requests: to a server, or to a client agent.</summary>
internal interface ICallTarget
{
    /// <summary>Null or an error if there was no response in time.</summary>
    Task<RpcResult<TReply>?> TryAsync<TRequest, TReply>(RpcMethod<TRequest, TReply> method, TRequest request);
}
