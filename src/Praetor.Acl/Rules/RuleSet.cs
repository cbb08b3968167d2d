using System.Buffers.Binary;
using System.Security.Cryptography;
using Praetor.Acl.Authorizer;
using Praetor.Model.Acl;

namespace Praetor.Acl.Rules;

/// <summary>
/// Holds all ACL rules of a token, and the default policy. A rule set is immutable, so tokens with the same policies
/// share one.
/// </summary>
public sealed class RuleSet
{
    private readonly RuleTable[] _tables = new RuleTable[AclNames.ResourceCount];
    private readonly Rule[] _rules;
    private readonly bool _allowsByDefault;

    // This mask has one bit per resource. The bit is set if the token may read all names of that resource.
    private readonly int _readable;

    public RuleSet(IEnumerable<Rule> rules, bool allowsByDefault)
    {
        _rules = [.. rules];

        _allowsByDefault = allowsByDefault;
        AllowsEverything = true;
        for (var resource = default(AclResource); (int)resource < _tables.Length; resource++)
        {
            _tables[(int)resource] = BuildTable(resource);
            _readable |= Allows(DecideAll(resource, AclAccess.Read, []), resource, AclAccess.Read)
                ? 1 << (int)resource
                : 0;
            AllowsEverything &= Allows(DecideAll(resource, AclAccess.Write, []), resource, AclAccess.Write);
        }
    }

    internal bool AllowsEverything { get; }

    /// <summary>Whether neither a <c>mesh</c> rule nor the default policy can be what grants <c>mesh:read</c>.</summary>
    internal bool ReadsMeshOnlyAsOperator =>
        !_allowsByDefault && _tables[(int)AclResource.Mesh].Find([])?.Resource != AclResource.Mesh;

    /// <summary>The sorted names of the teams that a <c>team</c> rule makes the token a member of.</summary>
    internal IReadOnlyList<string> Teams =>
        field ??= [
            .. from rule in _rules
            where rule.Resource == AclResource.Team
            group rule by rule.Name.ToString() into same
            where TeamScope.Validate(same.Key) is null && same.All(static it => it.Allows(AclAccess.Read))
            orderby same.First().Name
            select same.Key,
        ];

    /// <summary>Computed at the first use. Threads that race compute the same value.</summary>
    internal ulong Hash => field == 0 ? field = ComputeHash() : field;

    /// <summary>
    /// Whether the token may read all names of a resource. This is true for most service tokens, so their lists of
    /// nodes and instances need no lookup per item.
    /// </summary>
    internal bool ReadsAll(AclResource resource) => (_readable & (1 << (int)resource)) != 0;

    /// <summary>Returns the rule that decides the access to one name, or null if the default policy decides.</summary>
    internal Rule? Decide(AclResource resource, AclAccess access, ReadOnlySpan<byte> name)
    {
        if (resource == AclResource.Intention && name is [(byte)'*'])
        {
            // A wildcard intention affects every service. Reading it requires access to any one service, and writing it
            // requires access to all services.
            return access == AclAccess.Write ? DecideAll(resource, access, []) : DecideAny(resource, access);
        }

        var deciding = _tables[(int)resource].Find(name);
        return deciding is { IsPrefix: false } || !Allows(deciding, resource, access)
            ? deciding
            : FindDenialOfOtherSpelling(resource, access, name) ?? deciding;
    }

    /// <summary>
    /// Returns the rule that denies the access when case is ignored, or null. The state store treats all spellings of a
    /// name as one, so a wide grant must not allow <c>PAY</c> if a rule denies <c>pay</c>.
    /// </summary>
    internal Rule? FindDenialOfOtherSpelling(AclResource resource, AclAccess access, ReadOnlySpan<byte> name) =>
        IgnoresCase(resource) && _tables[(int)resource].FindIgnoringCase(name) is { } rule && !rule.Allows(access)
            ? rule
            : null;

    /// <summary>Returns the rule that decides whether the access is allowed for all names with a prefix.</summary>
    internal Rule? DecideAll(AclResource resource, AclAccess access, ReadOnlySpan<byte> prefix) =>
        _tables[(int)resource].FindBelow(prefix, access, allows: false) ?? _tables[(int)resource].FindPrefix(prefix);

    /// <summary>Returns the rule that decides whether the access is allowed for at least one name with a prefix.</summary>
    internal Rule? DecideAny(AclResource resource, AclAccess access, ReadOnlySpan<byte> prefix = default) =>
        _tables[(int)resource].FindBelow(prefix, access, allows: true) ?? _tables[(int)resource].FindPrefix(prefix);

    /// <summary>
    /// Applies the deciding rule, or the default policy if there is no such rule. The default policy never allows
    /// access to the resources <c>acl</c> and <c>team</c>.
    /// </summary>
    internal bool Allows(Rule? deciding, AclResource resource, AclAccess access) =>
        deciding?.Allows(access) ?? (_allowsByDefault && resource is not (AclResource.Acl or AclResource.Team));

    internal bool HasSameRules(RuleSet other) =>
        this == other || (_allowsByDefault == other._allowsByDefault && _rules.SequenceEqual(other._rules));

    // KV keys and events are case-sensitive, and an agent compares a rule only with its own name.
    private static bool IgnoresCase(AclResource resource) =>
        resource
            is AclResource.Service
                or AclResource.Intention
                or AclResource.Node
                or AclResource.Session
                or AclResource.Query;

    private ulong ComputeHash()
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData([Convert.ToByte(_allowsByDefault)]);
        Span<byte> length = stackalloc byte[sizeof(int)];
        foreach (var rule in _rules)
        {
            BinaryPrimitives.WriteInt32BigEndian(length, rule.Name.Length);
            hash.AppendData([
                (byte)rule.Resource,
                (byte)rule.Level,
                Convert.ToByte(rule.IsPrefix),
                Convert.ToByte(rule.IsImplied),
            ]);
            hash.AppendData(length);
            hash.AppendData(rule.Name.Span);
        }

        return BinaryPrimitives.ReadUInt64BigEndian(hash.GetHashAndReset());
    }

    private RuleTable BuildTable(AclResource resource)
    {
        // A token that may write all tokens also manages those of every team.
        if (resource == AclResource.Team && _tables[(int)AclResource.Acl].Find([]) is { Level: RuleLevel.Write })
        {
            return _tables[(int)AclResource.Acl];
        }

        if (Array.FindAll(_rules, rule => rule.Resource == resource) is { Length: > 0 } own)
        {
            return new RuleTable(own);
        }

        if (resource is AclResource.Mesh or AclResource.Peering)
        {
            return BuildTable(AclResource.Operator);
        }

        return RuleTable.Empty;
    }
}
