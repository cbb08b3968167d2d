using Praetor.Model.Acl;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

public sealed partial class StateView
{
    /// <summary>The last change of any token; 0 if there was none.</summary>
    public ulong AclTokensIndex => IndexTable.Max(_view, IndexTable.AclTokens);

    /// <summary>The last change of any policy; 0 if there was none.</summary>
    public ulong AclPoliciesIndex => IndexTable.Max(_view, IndexTable.AclPolicies);

    /// <summary>The last change of any role; 0 if there was none.</summary>
    public ulong AclRolesIndex => IndexTable.Max(_view, IndexTable.AclRoles);

    /// <summary>The last change of any binding rule; 0 if there was none.</summary>
    public ulong AclBindingRulesIndex => IndexTable.Max(_view, IndexTable.AclBindingRules);

    /// <summary>The last change of any auth method; 0 if there was none.</summary>
    public ulong AclAuthMethodsIndex => IndexTable.Max(_view, IndexTable.AclAuthMethods);

    /// <summary>The index of the last ACL bootstrap, or 0 if there was none.</summary>
    public ulong AclBootstrapIndex => IndexTable.Max(_view, IndexTable.AclBootstrap);

    /// <summary>The token with the secret, even if it has expired. Allocates nothing without a watch set.</summary>
    public AclToken? AclTokenBySecret(string secret, WatchSet? watch = null)
    {
        var key = new KeyWriter(stackalloc byte[KeyWriter.StackSize]);
        key.Text(secret);
        watch?.AddKey(this, Schema.AclTokens.Tree, key.Written);
        return Schema.AclTokens.Find(_view, key.Written);
    }

    /// <summary>The token with the accessor ID, even if it has expired.</summary>
    public AclToken? AclTokenByAccessor(string accessor, WatchSet? watch = null) =>
        FindNamed<AclToken>(Schema.AclTokensByAccessor.Tree, accessor, watch);

    public AclPolicy? AclPolicyById(string id, WatchSet? watch = null) =>
        FindNamed<AclPolicy>(Schema.AclPolicies.Tree, id, watch);

    /// <summary>Finds a policy by name, ignoring case.</summary>
    public AclPolicy? AclPolicyByName(string name, WatchSet? watch = null) =>
        FindNamed<AclPolicy>(Schema.AclPoliciesByName.Tree, name, watch);

    public AclRole? AclRoleById(string id, WatchSet? watch = null) =>
        FindNamed<AclRole>(Schema.AclRoles.Tree, id, watch);

    /// <summary>Finds a role by name, ignoring case.</summary>
    public AclRole? AclRoleByName(string name, WatchSet? watch = null) =>
        FindNamed<AclRole>(Schema.AclRolesByName.Tree, name, watch);

    public AclBindingRule? AclBindingRule(string id, WatchSet? watch = null) =>
        FindNamed<AclBindingRule>(Schema.AclBindingRules.Tree, id, watch);

    /// <summary>Finds an auth method by name, ignoring case.</summary>
    public AclAuthMethod? AclAuthMethod(string name, WatchSet? watch = null) =>
        FindNamed<AclAuthMethod>(Schema.AclAuthMethods.Tree, name, watch);

    /// <summary>All tokens, by secret.</summary>
    public IReadOnlyList<AclToken> AclTokens(WatchSet? watch = null) =>
        GetAll(Schema.AclTokens.Prefix(_view, []), IndexTable.AclTokens, watch);

    /// <summary>The tokens that logins with an auth method have created, in the order of <see cref="AclTokens"/>.</summary>
    public IReadOnlyList<AclToken> AclTokensOfAuthMethod(string name, WatchSet? watch) =>
        GetAll(Schema.AclTokensByAuthMethod.Prefix(_view, Keys.Create(name)), IndexTable.AclTokens, watch);

    /// <summary>All policies, by name.</summary>
    public IReadOnlyList<AclPolicy> AclPolicies(WatchSet? watch = null) =>
        GetAll(Schema.AclPoliciesByName.Prefix(_view, []), IndexTable.AclPolicies, watch);

    /// <summary>All roles, by name.</summary>
    public IReadOnlyList<AclRole> AclRoles(WatchSet? watch = null) =>
        GetAll(Schema.AclRolesByName.Prefix(_view, []), IndexTable.AclRoles, watch);

    /// <summary>All binding rules, by ID.</summary>
    public IReadOnlyList<AclBindingRule> AclBindingRules(WatchSet? watch = null) =>
        GetAll(Schema.AclBindingRules.Prefix(_view, []), IndexTable.AclBindingRules, watch);

    /// <summary>All auth methods, by name.</summary>
    public IReadOnlyList<AclAuthMethod> AclAuthMethods(WatchSet? watch = null) =>
        GetAll(Schema.AclAuthMethods.Prefix(_view, []), IndexTable.AclAuthMethods, watch);

    /// <summary>The binding rules of one auth method, by ID.</summary>
    public IReadOnlyList<AclBindingRule> ListAclBindingRules(string authMethod, WatchSet? watch = null)
    {
        var key = Keys.Create(authMethod);
        watch?.AddPrefix(this, Schema.AclBindingRulesByAuthMethod.Tree, key);
        return ToList(Schema.AclBindingRulesByAuthMethod.Prefix(_view, key));
    }

    /// <summary>The local or the global tokens that have an expiration time, the earliest first.</summary>
    public IEnumerable<AclToken> AclTokensByExpiration(bool isLocal)
    {
        byte[] key = [Schema.LocalityKey(isLocal)];
        foreach (var token in Schema.AclTokensByExpiration.Prefix(_view, key))
        {
            yield return token;
        }
    }

    private T? FindNamed<T>(int tree, string name, WatchSet? watch)
        where T : class
    {
        var key = new KeyWriter(stackalloc byte[KeyWriter.StackSize]);
        key.Name(name);
        watch?.AddKey(this, tree, key.Written);
        return (T?)_view.Tree(tree).Find(key.Written)?.Value;
    }

    private List<T> GetAll<T>(TableCursor<T> records, string index, WatchSet? watch)
        where T : class
    {
        WatchIndex(watch, index);
        return ToList(records);
    }
}
