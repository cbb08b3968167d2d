using Praetor.Acl.Jwt;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.Acl.Login;

/// <summary>
/// Adds the RPC methods that use auth methods, and converts an <see cref="AuthMethodException"/> to an RPC error. Auth
/// methods are not replicated between datacenters, and they require local tokens.
/// </summary>
internal sealed class LoginMethodTable(AclMethodTable table, ServerSettings settings)
{
    /// <inheritdoc cref="AclMethodTable.Serialize"/>
    public void AddSerialized<TRequest, TReply>(RpcMethod<TRequest, TReply> method, ServerMethod<TRequest, TReply> run)
        where TRequest : IServerRequest => Add(method, table.Serialize(run));

    public void Add<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        ServerMethod<TRequest, TReply> run,
        bool resolvesToken = true
    )
        where TRequest : IServerRequest
    {
        table.Add(method, ServedBy.Leader, RunAsync, resolvesToken);

        async ValueTask<RpcResult<TReply>> RunAsync(
            TRequest request,
            Caller caller,
            CancellationToken cancellationToken
        )
        {
            try
            {
                return settings.HasLocalTokens
                    ? await run(request, caller, cancellationToken)
                    : new RpcError(RpcErrorCode.FeatureDisabled, WellKnownErrors.LoginNeedsReplication);
            }
            catch (AuthMethodException failure)
            {
                return failure.ToError();
            }
        }
    }
}
