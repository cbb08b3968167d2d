using Praetor.Acl.Authorizer;

namespace Praetor.Xds.Snapshots;

/// <summary>Decides which tokens share facts. Only those do that may read all services and nodes of this datacenter.</summary>
/// <remarks>
/// They all share the common facts. For remote facts there are two groups: the tokens whose rights hold in all datacenters, and local tokens,
/// which are anonymous in every other datacenter. Any other token has its own remote facts.
/// </remarks>
internal sealed class SharedScopes
{
    private readonly Scope _common = new("", Authorizer.DenyAll) { Askers = [] };
    private readonly Scope _global;
    private readonly Scope _anonymous;
    private volatile TaskCompletionSource _nextAsker = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public SharedScopes()
    {
        _global = new Scope("", Authorizer.DenyAll) { Common = _common, Askers = [] };
        _anonymous = new Scope("", Authorizer.DenyAll) { Common = _common };
    }

    /// <summary>Completes when a further token may ask for others. Read without the lock.</summary>
    public Task NextAsker => _nextAsker.Task;

    /// <summary>An empty scope for a token, which refers to the scopes that it shares.</summary>
    public Scope NewScope(string token, Authorizer rights) =>
        ReadsAll(rights)
            ? new Scope(token, rights) { Common = _common, Remote = RemoteOf(rights) }
            : new Scope(token, rights);

    /// <summary>Lets a scope that is now in use ask for the scopes that it shares.</summary>
    public void Add(Scope scope)
    {
        if (scope.Common?.Askers is { } askers)
        {
            askers.Add(scope);
            scope.Remote?.Askers?.Add(scope);
            _nextAsker.SetResult();
            _nextAsker = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    public static void Remove(Scope scope)
    {
        scope.Common?.Askers?.Remove(scope);
        scope.Remote?.Askers?.Remove(scope);
    }

    /// <summary>Whether a token with these rights gets the whole answer of a query that it asks for others.</summary>
    public static bool MayAsk(Authorizer rights, Fact query) =>
        ReadsAll(rights) && (query.IsCommon || rights.HoldsInAllDatacenters);

    private static bool ReadsAll(Authorizer rights) =>
        // Servers do not tell the anonymous token that an answer was filtered.
        rights.AllowsEverything
        || (
            !rights.IsAnonymous
            && rights.AllowsPrefix(AclResource.Service, AclAccess.Read, [])
            && rights.AllowsPrefix(AclResource.Node, AclAccess.Read, [])
            && rights.AllowsAny(AclResource.Service, AclAccess.Write)
        );

    private Scope? RemoteOf(Authorizer rights) =>
        rights switch
        {
            { Token.Local: true } => _anonymous,
            { HoldsInAllDatacenters: true } => _global,
            _ => null,
        };
}
