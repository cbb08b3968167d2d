using Praetor.Model.Acl;

namespace Praetor.State.Tables;

/// <summary>The tables of the ACL system.</summary>
internal static partial class Schema
{
    /// <summary>Tokens by accessor ID, for updates and deletions.</summary>
    public static readonly TableIndex<AclToken> AclTokensByAccessor = new(
        StoreTree.AclTokensByAccessor,
        isUnique: true,
        static (token, ref keys) => keys.Add(token.AccessorID)
    );

    /// <summary>Tokens that expire: the global ones and then the local ones, each by time.</summary>
    public static readonly TableIndex<AclToken> AclTokensByExpiration = new(
        StoreTree.AclTokensByExpiration,
        isUnique: false,
        static (token, ref keys) =>
        {
            if (token.ExpirationTime is { IsZero: false } end)
            {
                keys.Add([LocalityKey(token.Local), .. Keys.Create((ulong)end.ToDateTimeOffset().UtcTicks)]);
            }
        }
    );

    /// <summary>Tokens that a login created, by its auth method.</summary>
    public static readonly TableIndex<AclToken> AclTokensByAuthMethod = new(
        StoreTree.AclTokensByAuthMethod,
        isUnique: false,
        static (token, ref keys) =>
        {
            if (token.AuthMethod.Length > 0)
            {
                keys.Add(token.AuthMethod);
            }
        }
    );

    /// <summary>Tokens by secret ID, for authorizing requests. The key is case-sensitive.</summary>
    public static readonly Table<AclToken> AclTokens = new(
        StoreTree.AclTokens,
        static token =>
        {
            var key = new KeyWriter(stackalloc byte[KeyWriter.StackSize]);
            key.Text(token.SecretID);
            return key.ToArray();
        },
        AclTokensByAccessor,
        AclTokensByExpiration,
        AclTokensByAuthMethod
    );

    public static readonly TableIndex<AclPolicy> AclPoliciesByName = new(
        StoreTree.AclPoliciesByName,
        isUnique: true,
        static (policy, ref keys) => keys.Add(policy.Name)
    );

    public static readonly Table<AclPolicy> AclPolicies = new(
        StoreTree.AclPolicies,
        static policy => Keys.Create(policy.ID),
        AclPoliciesByName
    );

    public static readonly TableIndex<AclRole> AclRolesByName = new(
        StoreTree.AclRolesByName,
        isUnique: true,
        static (role, ref keys) => keys.Add(role.Name)
    );

    public static readonly Table<AclRole> AclRoles = new(
        StoreTree.AclRoles,
        static role => Keys.Create(role.ID),
        AclRolesByName
    );

    /// <summary>Binding rules by auth method.</summary>
    public static readonly TableIndex<AclBindingRule> AclBindingRulesByAuthMethod = new(
        StoreTree.AclBindingRulesByAuthMethod,
        isUnique: false,
        static (rule, ref keys) => keys.Add(rule.AuthMethod)
    );

    /// <summary>Binding rules by ID.</summary>
    public static readonly Table<AclBindingRule> AclBindingRules = new(
        StoreTree.AclBindingRules,
        static rule => Keys.Create(rule.ID),
        AclBindingRulesByAuthMethod
    );

    /// <summary>Auth methods by name.</summary>
    public static readonly Table<AclAuthMethod> AclAuthMethods = new(
        StoreTree.AclAuthMethods,
        static method => Keys.Create(method.Name)
    );

    /// <summary>What the keys of <see cref="AclTokensByExpiration"/> begin with.</summary>
    public static byte LocalityKey(bool isLocal) => isLocal ? (byte)1 : (byte)0;
}
