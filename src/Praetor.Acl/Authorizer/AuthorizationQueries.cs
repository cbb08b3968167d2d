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
            // Only Praetor has these two. They ask about at least one name that starts with the segment.
            var isAny = query is { Resource: "key" or "node" or "service", Access: "read-any" or "write-any" };
            var plain = isPrefix || isAny ? query with { Access = query.Access.Split('-')[0] } : query;
            if (!Parse(plain).TryGet(out var requested, out var error))
            {
                return error;
            }

            var name = Encoding.UTF8.GetBytes(query.Segment);
            var (resource, access) = requested;
            responses.Add(
                new AclAuthorization
                {
                    Resource = query.Resource,
                    Segment = query.Segment,
                    Access = query.Access,
                    Allow = (isPrefix, isAny) switch
                    {
                        (true, _) => permissions.AllowsPrefix(resource, access, name),
                        (_, true) => permissions.Rules.Allows(
                            permissions.Rules.DecideAny(resource, access, name),
                            resource,
                            access
                        ),
                        _ => permissions.Allows(resource, access, name),
                    },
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
