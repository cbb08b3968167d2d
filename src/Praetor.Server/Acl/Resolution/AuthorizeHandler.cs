using Praetor.Acl.Authorizer;
using Praetor.Model.Acl;
using Praetor.Server.Requests;

namespace Praetor.Server.Acl.Resolution;

/// <summary>Tells the caller what its own token may do: <c>ACL.Authorize</c>.</summary>
internal static class AuthorizeHandler
{
    public static void AddTo(AclMethodTable table) =>
        table.Add(
            AclMethods.Authorize,
            ServedBy.Leader,
            static (request, caller, _) => ValueTask.FromResult(caller.Permissions.Authorize(request.Requests ?? []))
        );
}
