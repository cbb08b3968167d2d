using Praetor.Acl.Authorizer;
using Praetor.Model.Diagnosis;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using Praetor.ServerCalls.Readers;

namespace Praetor.Server.Diagnosis;

/// <summary>
/// Handles <c>Praetor.Readers</c>, which lists the clients that have read a KV entry or a service from this server.
/// </summary>
internal sealed class ReadersHandler(RecentReads? reads, ServerSettings settings)
{
    public void AddTo(MethodTable table) =>
        table.Add(
            StatusMethods.Readers,
            ServedBy.AnyServer,
            (request, caller, _) => ValueTask.FromResult(List(request, caller.Permissions))
        );

    /// <summary>Requires the same permissions as this server's HTTP API.</summary>
    private RpcResult<ReaderList> List(ReaderRequest request, Authorizer permissions)
    {
        if (permissions.Require(AclResource.Agent, AclAccess.Read, settings.NodeName) is { } ofAgent)
        {
            return ofAgent;
        }

        var resource = request.IsKey ? AclResource.Key : AclResource.Service;
        if (permissions.Require(resource, AclAccess.Read, request.Name.Span) is { } ofName)
        {
            return ofName;
        }

        return reads?.FindReaders(request) ?? ReaderList.Empty;
    }
}
