using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>The log entry (type 11) that creates the first management token.</summary>
[WireRecord]
public sealed partial record AclBootstrapEntry
{
    public AclToken Token { get; init; } = AclToken.Empty;

    /// <summary>The index of the last bootstrap if this entry resets it, and otherwise 0.</summary>
    public ulong ResetIndex { get; init; }
}

/// <summary>The log entry (type 17) that creates or replaces tokens.</summary>
[WireRecord]
public sealed partial record AclTokenSetEntry
{
    public IReadOnlyList<AclToken>? Tokens { get; init; }

    /// <summary>Whether to skip a token whose <c>ModifyIndex</c> differs from that of the stored token.</summary>
    [FieldName("CAS")]
    public bool CompareAndSet { get; init; }

    /// <summary>Policies and roles that a token names need not exist.</summary>
    public bool AllowMissingLinks { get; init; }

    /// <summary>Whether each token must have a policy, a role or an identity. A login sets this flag.</summary>
    public bool ProhibitUnprivileged { get; init; }

    /// <summary>
    /// Whether the tokens are replicated from the primary datacenter, whose auth methods do not exist here.
    /// </summary>
    public bool FromReplication { get; init; }
}

/// <summary>The log entry (type 18) that deletes tokens by accessor ID.</summary>
[WireRecord]
public sealed partial record AclTokenDeleteEntry
{
    public IReadOnlyList<string>? TokenIDs { get; init; }
}

/// <summary>The log entry (type 19) that creates or replaces policies.</summary>
[WireRecord]
public sealed partial record AclPolicySetEntry
{
    public IReadOnlyList<AclPolicy>? Policies { get; init; }
}

/// <summary>The log entry (type 20) that deletes policies.</summary>
[WireRecord]
public sealed partial record AclPolicyDeleteEntry
{
    public IReadOnlyList<string>? PolicyIDs { get; init; }
}

/// <summary>The log entry (type 23) that creates or replaces roles.</summary>
[WireRecord]
public sealed partial record AclRoleSetEntry
{
    public IReadOnlyList<AclRole>? Roles { get; init; }

    /// <summary>Policies that a role names need not exist.</summary>
    public bool AllowMissingLinks { get; init; }
}

/// <summary>The log entry (type 24) that deletes roles.</summary>
[WireRecord]
public sealed partial record AclRoleDeleteEntry
{
    public IReadOnlyList<string>? RoleIDs { get; init; }
}

/// <summary>The log entry (type 25) that creates or replaces binding rules.</summary>
[WireRecord]
public sealed partial record AclBindingRuleSetEntry
{
    public IReadOnlyList<AclBindingRule>? BindingRules { get; init; }
}

/// <summary>The log entry (type 26) that deletes binding rules.</summary>
[WireRecord]
public sealed partial record AclBindingRuleDeleteEntry
{
    public IReadOnlyList<string>? BindingRuleIDs { get; init; }
}

/// <summary>The log entry (type 27) that creates or replaces auth methods.</summary>
[WireRecord]
public sealed partial record AclAuthMethodSetEntry
{
    public IReadOnlyList<AclAuthMethod>? AuthMethods { get; init; }
}

/// <summary>The log entry (type 28) that deletes auth methods.</summary>
[WireRecord]
public sealed partial record AclAuthMethodDeleteEntry
{
    public IReadOnlyList<string>? AuthMethodNames { get; init; }
}
