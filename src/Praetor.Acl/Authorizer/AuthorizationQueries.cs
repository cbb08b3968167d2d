using System.Text;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;

namespace Praetor.Acl.Authorizer;

/// <summary>
/// Evaluates the queries of <c>ACL.Authorize</c>, with which a client tests the permissions of its token.
/// </summary>
public static class AuthorizationQueries
{
    // As in Consul.
    private const int CountMax = 64;

    public static RpcResult<IReadOnlyList<AclAuthorization>?> Authorize(
        this Authorizer permissions,
        IReadOnlyList<AclAuthorizationRequest> queries
    )
    {
        if (queries.Count > CountMax)
        {
            return RpcError.Invalid($"Refusing to process more than {CountMax} authorizations at once");
        }

        var responses = new List<AclAuthorization>();
        foreach (var query in queries)
        {
            var isPrefix = query.Resource == "key" && NameCase.Same(query.Access, "write-prefix");
            if (!Parse(isPrefix ? query with { Access = "write" } : query).TryGet(out var requested, out var error))
            {
                return error;
            }

            var name = Encoding.UTF8.GetBytes(query.Segment);
            responses.Add(
                new AclAuthorization
                {
                    Resource = query.Resource,
                    Segment = query.Segment,
                    Access = query.Access,
                    Allow = isPrefix
                        ? permissions.AllowsPrefix(requested.Resource, requested.Access, name)
                        : permissions.Allows(requested.Resource, requested.Access, name),
                }
            );
        }

        return responses;
    }

    public static RpcResult<(AclResource Resource, AclAccess Access)> Parse(AclAuthorizationRequest query)
    {
        if (AclNames.ParseResource(query.Resource) is not { } resource)
        {
            return RpcError.Invalid($"Invalid ACL resource requested: {GoQuote.Quote(query.Resource)}");
        }

        return
            AclNames.ParseAccess(NameCase.Lower(query.Access)) is { } access
            && (access != AclAccess.List || resource == AclResource.Key)
            ? (resource, access)
            : RpcError.Invalid($"Invalid access level for {resource.Name} resource: {query.Access}");
    }
}
