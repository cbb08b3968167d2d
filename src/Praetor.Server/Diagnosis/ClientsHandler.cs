using Praetor.Acl.Authorizer;
using Praetor.Model.Diagnosis;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.Diagnosis;

/// <summary>Handles <c>Praetor.BusyClients</c>, which returns this server's part of <c>praetor top</c>.</summary>
internal static class ClientsHandler
{
    public static void AddTo(MethodTable table, Func<AgentClients> read) =>
        table.Add(
            StatusMethods.Clients,
            ServedBy.AnyServer,
            (_, caller, _) =>
                ValueTask.FromResult<RpcResult<AgentClients>>(
                    caller.Permissions.Require(AclResource.Operator, AclAccess.Read) is { } denial ? denial : read()
                )
        );
}
