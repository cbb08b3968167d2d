using Praetor.Foundation;
using Praetor.Model.Rpc;

namespace Praetor.Server.Requests;

/// <summary>
/// The code that answers one method. It gets the caller's rights and must apply them before any effect.
/// </summary>
internal delegate ValueTask<RpcResult<TReply>> ServerMethod<TRequest, TReply>(
    TRequest request,
    Caller caller,
    CancellationToken cancellationToken
);

/// <summary>A method as this server answers it.</summary>
/// <param name="Method">The method.</param>
/// <param name="ServedBy">Which server may run it.</param>
/// <param name="Run">The code.</param>
/// <param name="ResolvesToken">
/// False for a method that needs no rights, or checks the token itself: its caller has none.
/// </param>
/// <param name="Redirect">Names another datacenter in a request that this one must not answer.</param>
internal sealed record MethodEntry<TRequest, TReply>(
    RpcMethod<TRequest, TReply> Method,
    ServedBy ServedBy,
    ServerMethod<TRequest, TReply> Run,
    bool ResolvesToken,
    Func<TRequest, TRequest>? Redirect
);

/// <summary>The methods that this server answers. Filled before the server starts, and then only read.</summary>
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
        Invariant.Check(!_entries.ContainsKey(method), "A method is answered in one place.");
        _entries[method] = new MethodEntry<TRequest, TReply>(
            method,
            servedBy,
            metrics.Measure(method, run),
            resolvesToken,
            redirect
        );
    }

    /// <summary>How this server answers the method; null if it does not.</summary>
    public MethodEntry<TRequest, TReply>? Find<TRequest, TReply>(RpcMethod<TRequest, TReply> method) =>
        (MethodEntry<TRequest, TReply>?)_entries.GetValueOrDefault(method);
}
