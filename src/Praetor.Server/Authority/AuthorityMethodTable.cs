using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.Authority;

/// <summary>Adds methods that are refused while the mesh is turned off, and that report failures by <see cref="AuthorityException"/>.</summary>
internal sealed class AuthorityMethodTable(MethodTable table, ServerSettings settings)
{
    public void Add<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        AnsweredBy answeredBy,
        Func<TRequest, Caller, CancellationToken, ValueTask<TReply>> run,
        bool resolvesToken = true
    ) =>
        table.Add(
            method,
            answeredBy,
            (request, caller, cancellationToken) =>
                AuthorityException.CatchAsync(() =>
                    settings.Authority is null
                        ? throw new AuthorityException(WellKnownErrors.MeshDisabled)
                        : run(request, caller, cancellationToken)
                ),
            resolvesToken
        );
}
