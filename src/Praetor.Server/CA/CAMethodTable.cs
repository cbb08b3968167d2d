using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.CA;

/// <summary>
/// Adds methods that are refused while the mesh is turned off, and that report failures by <see cref="CAException"/>.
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
                        ? throw new CAException(WellKnownErrors.MeshDisabled)
                        : run(request, caller, cancellationToken)
                ),
            resolvesToken
        );
}
