using Praetor.Acl.Authorizer;
using Praetor.Links.Readers;
using Praetor.Model.Diagnosis;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.Diagnosis;

/// <summary><c>Praetor.Readers</c>: who has asked this server for a key or a service.</summary>
internal sealed class ReadersHandler(RecentReads? reads, ServerSettings settings)
{
    public void AddTo(MethodTable table) =>
        table.Add(
            StatusMethods.Readers,
            ServedBy.AnyServer,
            (request, caller, _) => ValueTask.FromResult(List(request, caller.Permissions))
        );

    /// <summary>The rights that this server's own HTTP API asks for.</summary>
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

        return reads?.Of(request) ?? ReaderList.Empty;
    }
}
