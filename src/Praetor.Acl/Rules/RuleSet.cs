using Praetor.Acl.Authorizer;

namespace Praetor.Acl.Rules;

/// <summary>All rules of a token with the default policy. Immutable; tokens with the same policies share one.</summary>
public sealed class RuleSet
{
    private readonly RuleTable[] _tables = new RuleTable[AclNames.ResourceCount];
    private readonly Rule[] _rules;
    private readonly bool _allowsByDefault;

    // A bit for each resource of which all names may be read.
    private readonly int _readable;

    public RuleSet(IEnumerable<Rule> rules, bool allowsByDefault)
    {
        _rules = [.. rules];

        _allowsByDefault = allowsByDefault;
        AllowsEverything = true;
        for (var resource = default(AclResource); (int)resource < _tables.Length; resource++)
        {
            _tables[(int)resource] = TableOf(resource);
            _readable |= Allows(DecideAll(resource, AclAccess.Read, []), resource, AclAccess.Read)
                ? 1 << (int)resource
                : 0;
            AllowsEverything &= Allows(DecideAll(resource, AclAccess.Write, []), resource, AclAccess.Write);
        }
    }

    internal bool AllowsEverything { get; }

    /// <summary>True for most tokens of services, whose lists of nodes and instances then need no look-ups.</summary>
    internal bool ReadsAll(AclResource resource) => (_readable & (1 << (int)resource)) != 0;

    /// <summary>The rule that decides about one name; null if the default policy does.</summary>
    internal Rule? Decide(AclResource resource, AclAccess access, ReadOnlySpan<byte> name)
    {
        if (resource == AclResource.Intention && name is [(byte)'*'])
        {
            // An intention for all services is visible to each of them, and changes all of them.
            return access == AclAccess.Write ? DecideAll(resource, access, []) : DecideAny(resource, access);
        }

        return _tables[(int)resource].Find(name);
    }

    /// <summary>The rule that decides whether the access is allowed to all names with a prefix.</summary>
    internal Rule? DecideAll(AclResource resource, AclAccess access, ReadOnlySpan<byte> prefix) =>
        _tables[(int)resource].FindBelow(prefix, access, allows: false) ?? _tables[(int)resource].FindPrefix(prefix);

    /// <summary>The rule that decides whether the access is allowed to at least one name.</summary>
    internal Rule? DecideAny(AclResource resource, AclAccess access) =>
        _tables[(int)resource].FindBelow([], access, allows: true) ?? _tables[(int)resource].FindPrefix([]);

    /// <summary>
    /// The answer of the deciding rule, or of the default policy, which never allows access to access control itself.
    /// </summary>
    internal bool Allows(Rule? deciding, AclResource resource, AclAccess access) =>
        deciding?.Allows(access) ?? (_allowsByDefault && resource != AclResource.Acl);

    internal bool HasSameRules(RuleSet other) =>
        this == other || (_allowsByDefault == other._allowsByDefault && _rules.SequenceEqual(other._rules));

    private RuleTable TableOf(AclResource resource)
    {
        if (Array.FindAll(_rules, rule => rule.Resource == resource) is { Length: > 0 } own)
        {
            return new RuleTable(own);
        }

        if (resource is AclResource.Mesh or AclResource.Peering)
        {
            return TableOf(AclResource.Operator);
        }

        return RuleTable.Empty;
    }
}
