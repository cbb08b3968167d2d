using Praetor.Foundation;
using Praetor.Model.Rpc;

namespace Praetor.Server.Requests;

/// <summary>The handler of one RPC method. It must check the caller's permissions before it has any effect.</summary>
internal delegate ValueTask<RpcResult<TReply>> ServerMethod<TRequest, TReply>(
    TRequest request,
    Caller caller,
    CancellationToken cancellationToken
);

/// <summary>An RPC method with its handler.</summary>
/// <param name="Method">The method.</param>
/// <param name="ServedBy">Which server may run it.</param>
/// <param name="Run">The method's handler.</param>
/// <param name="ResolvesToken">
/// False for a method that needs no permission, or that checks the token itself. Its caller then has no permissions.
/// </param>
/// <param name="Redirect">Sets another datacenter in a request that this datacenter must not serve.</param>
internal sealed record MethodEntry<TRequest, TReply>(
    RpcMethod<TRequest, TReply> Method,
    ServedBy ServedBy,
    ServerMethod<TRequest, TReply> Run,
    bool ResolvesToken,
    Func<TRequest, TRequest>? Redirect
);

/// <summary>The RPC methods of this server. Features add them before the server starts.</summary>
internal sealed class MethodTable(MethodMetrics metrics)
{
    private readonly Dictionary<RpcMethod, object> _entries = [];

    public void Add<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        ServedBy servedBy,
        ServerMethod<TRequest, TReply> run,
        bool resolvesToken = true,
        Func<TRequest, TRequest>? redirect = null
    )
    {
        Invariant.Check(!_entries.ContainsKey(method), "A method has only one handler.");
        _entries[method] = new MethodEntry<TRequest, TReply>(
            method,
            servedBy,
            metrics.Measure(method, run),
            resolvesToken,
            redirect
        );
    }

    /// <summary>Returns null if this server does not have the method.</summary>
    public MethodEntry<TRequest, TReply>? Find<TRequest, TReply>(RpcMethod<TRequest, TReply> method) =>
        (MethodEntry<TRequest, TReply>?)_entries.GetValueOrDefault(method);
}
