using Praetor.Acl.Authorizer;
using Praetor.Model.Diagnosis;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.Diagnosis;

/// <summary>
/// Handles <c>Praetor.Load</c>, which returns the leader's load samples of the last hour for the web UI.
/// </summary>
internal static class LoadHandler
{
    public static void AddTo(MethodTable table, Func<AgentLoad> read) =>
        table.Add(
            StatusMethods.Load,
            ServedBy.LeaderWithoutState,
            (_, caller, _) =>
                ValueTask.FromResult<RpcResult<AgentLoad>>(
                    caller.Permissions.Require(AclResource.Operator, AclAccess.Read) is { } denial ? denial : read()
                )
        );
}
