using Praetor.Acl.Authorizer;

namespace Praetor.Xds.Graph;

/// <summary>
/// Decides which ACL tokens share nodes of the graph. A token shares only if it may read all services and all catalog
/// nodes of this datacenter.
/// </summary>
/// <remarks>
/// All such tokens share the common nodes. Two groups share remote nodes: the tokens whose permissions apply in all
/// datacenters, and the local tokens, which are anonymous in every other datacenter. Any other token has its own remote
/// nodes.
/// </remarks>
internal sealed class SharedScopes
{
    private readonly Scope _common = new("", Authorizer.DenyAll) { QueryScopes = [] };
    private readonly Scope _global;
    private readonly Scope _anonymous;
    private volatile TaskCompletionSource _nextScope = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public SharedScopes()
    {
        _global = new Scope("", Authorizer.DenyAll) { Common = _common, QueryScopes = [] };
        _anonymous = new Scope("", Authorizer.DenyAll) { Common = _common };
    }

    /// <summary>
    /// Completes when another token becomes available for shared queries. It is read without the lock.
    /// </summary>
    public Task NextQueryScope => _nextScope.Task;

    /// <summary>Creates an empty scope for a token, linked to the shared scopes that the token may use.</summary>
    public Scope NewScope(string token, Authorizer permissions) =>
        ReadsAll(permissions)
            ? new Scope(token, permissions) { Common = _common, Remote = FindRemoteScope(permissions) }
            : new Scope(token, permissions);

    /// <summary>Makes the token of a scope that is now in use available for shared queries.</summary>
    public void Add(Scope scope)
    {
        if (scope.Common?.QueryScopes is { } queryScopes)
        {
            queryScopes.Add(scope);
            scope.Remote?.QueryScopes?.Add(scope);
            _nextScope.SetResult();
            _nextScope = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    public static void Remove(Scope scope)
    {
        scope.Common?.QueryScopes?.Remove(scope);
        scope.Remote?.QueryScopes?.Remove(scope);
    }

    /// <summary>Whether a token with these permissions gets the complete result of a shared query.</summary>
    public static bool MayQuery(Authorizer permissions, NodeKey query) =>
        ReadsAll(permissions) && (query.IsCommon || permissions.HoldsInAllDatacenters);

    private static bool ReadsAll(Authorizer permissions) =>
        // The anonymous token is excluded, because servers do not tell it that a response was filtered.
        permissions.AllowsEverything
        || (
            !permissions.IsAnonymous
            && permissions.AllowsPrefix(AclResource.Service, AclAccess.Read, [])
            && permissions.AllowsPrefix(AclResource.Node, AclAccess.Read, [])
            && permissions.AllowsAny(AclResource.Service, AclAccess.Write)
        );

    private Scope? FindRemoteScope(Authorizer permissions) =>
        permissions switch
        {
            { Token.Local: true } => _anonymous,
            { HoldsInAllDatacenters: true } => _global,
            _ => null,
        };
}
