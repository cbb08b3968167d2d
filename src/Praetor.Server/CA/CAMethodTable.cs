using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.CA;

/// <summary>
/// Registers the RPC methods of the CA. The methods return an error while the mesh is disabled, and their handlers
/// report failures by throwing <see cref="CAException"/>.
/// </summary>
internal sealed class CAMethodTable(MethodTable table, ServerSettings settings)
{
    public void Add<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        ServedBy servedBy,
        Func<TRequest, Caller, CancellationToken, ValueTask<TReply>> run,
        bool resolvesToken = true
    ) =>
        table.Add(
            method,
            servedBy,
            (request, caller, cancellationToken) =>
                CAException.CatchAsync(() =>
                    settings.CA is null
                        ? throw new CAException(RpcError.MeshDisabled)
                        : run(request, caller, cancellationToken)
                ),
            resolvesToken
        );
}
