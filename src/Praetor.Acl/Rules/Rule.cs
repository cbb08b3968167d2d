using Praetor.Acl.Authorizer;
using Praetor.Foundation.Bytes;

namespace Praetor.Acl.Rules;

/// <summary>One rule of a policy, such as <c>key_prefix "app/" { policy = "read" }</c>.</summary>
/// <param name="Resource">The resource type.</param>
/// <param name="Name">
/// The name, or the prefix of names. A resource without names, such as <c>operator</c>, has the empty prefix.
/// </param>
/// <param name="IsPrefix">Whether it applies to all names that begin with <paramref name="Name"/>.</param>
/// <param name="Level">What it allows.</param>
public sealed record Rule(AclResource Resource, ByteString Name, bool IsPrefix, RuleLevel Level)
{
    /// <summary>
    /// Whether this intention rule was implied by a service rule without <c>intentions</c>. An explicit rule for the
    /// same name, in any policy of the token, overrides it.
    /// </summary>
    public bool IsImplied { get; init; }

    /// <summary>The rule as its policy spells it, if this is a copy with the name in lower case.</summary>
    internal Rule? Original { get; init; }

    public bool Allows(AclAccess access) =>
        Level switch
        {
            RuleLevel.Write => true,
            RuleLevel.List => access != AclAccess.Write,
            RuleLevel.Read => access == AclAccess.Read,
            _ => false,
        };

    public bool Matches(ReadOnlySpan<byte> name) =>
        IsPrefix ? name.StartsWith(Name.Span) : name.SequenceEqual(Name.Span);

    /// <summary>Whether this rule applies instead of another one of the same form for the same name.</summary>
    internal bool Overrides(Rule other) => IsImplied == other.IsImplied ? Level > other.Level : other.IsImplied;
}

/// <summary>What a rule allows. If two rules have the same name, the level that is declared later here wins.</summary>
public enum RuleLevel
{
    Read,
    List,
    Write,
    Deny,
}
