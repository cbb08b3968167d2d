using System.Text;
using Praetor.Acl.Rules;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;

namespace Praetor.Acl.Authorizer;

/// <summary>
/// Decides what an ACL token permits. Every request gets an authorizer before it has any effect. Immutable and
/// thread-safe.
/// </summary>
public sealed class Authorizer(RuleSet rules, string accessorId)
{
    // Longer names are encoded on the heap.
    private const int NameBytesOnStack = 256;

    // The maximum length of a name in a denial. It is lower than in other errors, because a client without any
    // permission can get a denial for each operation of a transaction.
    private const int ShownMax = 1024;

    /// <summary>Allows everything. Every request uses it while ACLs are disabled.</summary>
    public static Authorizer ManageAll { get; } =
        new(
            new RuleSet([new Rule(AclResource.Acl, default, IsPrefix: true, RuleLevel.Write)], allowsByDefault: true),
            ""
        );

    /// <summary>Allows nothing: for methods that run without resolving the caller's token.</summary>
    public static Authorizer DenyAll { get; } = new(new RuleSet([], allowsByDefault: false), "");

    /// <summary>Identifies the token in errors and logs. Empty while ACLs are disabled.</summary>
    public string AccessorId { get; } = accessorId;

    /// <summary>
    /// The stored token. Null for permissions that come from elsewhere, such as the recovery token and the down policy.
    /// </summary>
    public AclToken? Token { get; init; }

    /// <summary>The policies and identities that the rules came from.</summary>
    public IReadOnlyList<RuleSource> Sources { get; init; } = [];

    /// <summary>The names of the token's policies that are limited to other datacenters. Only explanations need them.</summary>
    public IReadOnlyList<string> PoliciesElsewhere { get; init; } = [];

    /// <summary>
    /// Whether these permissions are known to apply in every datacenter. The token must be global, its policies and
    /// identities must not be limited to some datacenters, and the default policy must grant nothing.
    /// </summary>
    public bool HoldsInAllDatacenters { get; init; }

    public bool IsAnonymous => AccessorId == AnonymousToken.AccessorId;

    /// <summary>True for a management token and while ACLs are disabled. Responses then need no filtering.</summary>
    public bool AllowsEverything { get; } = rules.AllowsEverything;

    /// <summary>A hash of the rules and the default policy, which is the same at every server.</summary>
    public ulong RulesHash => Rules.Hash;

    internal RuleSet Rules { get; } = rules;

    /// <summary>Whether the token has an access level on one named resource.</summary>
    /// <param name="resource">The resource type.</param>
    /// <param name="access">The required access level.</param>
    /// <param name="name">Ignored for resources without names, such as <c>operator</c>.</param>
    public bool Allows(AclResource resource, AclAccess access, ReadOnlySpan<byte> name) =>
        AllowsEverything || Rules.Allows(Rules.Decide(resource, access, name), resource, access);

    /// <summary>Whether the token has an access level on one named resource.</summary>
    public bool Allows(AclResource resource, AclAccess access, string name) =>
        AllowsEverything
        || (access == AclAccess.Read && Rules.ReadsAll(resource))
        || AllowsEncoded(resource, access, name);

    private bool AllowsEncoded(AclResource resource, AclAccess access, string name)
    {
        Span<byte> bytes = stackalloc byte[NameBytesOnStack];
        return Allows(
            resource,
            access,
            Encoding.UTF8.TryGetBytes(name, bytes, out var length) ? bytes[..length] : Encoding.UTF8.GetBytes(name)
        );
    }

    /// <summary>Whether this access to everything whose name begins with the prefix is allowed.</summary>
    public bool AllowsPrefix(AclResource resource, AclAccess access, ReadOnlySpan<byte> prefix) =>
        AllowsEverything || Rules.Allows(Rules.DecideAll(resource, access, prefix), resource, access);

    /// <summary>Whether this access to at least one name is allowed.</summary>
    public bool AllowsAny(AclResource resource, AclAccess access) =>
        Rules.Allows(Rules.DecideAny(resource, access), resource, access);

    /// <summary>
    /// Null if the access is allowed, otherwise the <see cref="Denial(AclResource, AclAccess, string)"/>.
    /// </summary>
    public RpcError? Require(AclResource resource, AclAccess access, string name = "") =>
        Allows(resource, access, name) ? null : Denial(resource, access, name);

    /// <summary>
    /// Returns null if access to a binary name, such as a KV key, is allowed. Otherwise returns the denial.
    /// </summary>
    public RpcError? Require(AclResource resource, AclAccess access, ReadOnlySpan<byte> name) =>
        Allows(resource, access, name) ? null : Denial(resource, access, name);

    /// <summary>
    /// Authorizes a large request before it is decoded. Returns null if the token has any write permission, or
    /// <c>acl:read</c> for token replication.
    /// </summary>
    public RpcError? RequireForLargeRequest() =>
        Allows(AclResource.Acl, AclAccess.Read, "")
        || Enum.GetValues<AclResource>().Any(it => AllowsAny(it, AclAccess.Write))
            ? null
            : new(
                RpcErrorCode.PermissionDenied,
                $"{WellKnownErrors.PermissionDenied}: a request of this size needs a token that may write"
            );

    /// <summary>The error that names this token and the permission that it lacks, with Consul's text.</summary>
    public RpcError Denial(AclResource resource, AclAccess access, string name = "")
    {
        var on =
            resource.HasNames && name.Length > 0 ? $" on {GoQuote.Quote(name[..Math.Min(name.Length, ShownMax)])}" : "";
        var lack = $"lacks permission '{resource.Name}:{access.Name}'{on}";
        var text = IsAnonymous
            ? $"anonymous token {lack}. The anonymous token is used implicitly when a request does not specify a token."
            : $"token with AccessorID '{AccessorId}' {lack}";
        if (FindOtherSpelling(resource, access, name) is { } rule)
        {
            text =
                $"{text.TrimEnd('.')}. The rule for {GoQuote.Quote(rule.Name.Span)} applies to every spelling of that "
                + "name. Choose another name, or add a rule for exactly this spelling";
        }

        return new RpcError(RpcErrorCode.PermissionDenied, $"{WellKnownErrors.PermissionDenied}: {text}");
    }

    /// <summary>Whether the access is denied only because a rule applies to every spelling of its name.</summary>
    public bool IsDeniedByOtherSpelling(AclResource resource, AclAccess access, string name) =>
        FindOtherSpelling(resource, access, name) is not null;

    /// <summary>Returns the deciding rule if that rule matches the name only when case is ignored.</summary>
    private Rule? FindOtherSpelling(AclResource resource, AclAccess access, string name)
    {
        var bytes = Encoding.UTF8.GetBytes(name[..Math.Min(name.Length, ShownMax)]);
        return
            Rules.FindDenialOfOtherSpelling(resource, access, bytes) is { } rule
            && !rule.Matches(bytes)
            && rule == Rules.Decide(resource, access, bytes)
            ? rule
            : null;
    }

    /// <summary>Builds the denial for a binary name. Only the displayed part of the name is decoded.</summary>
    public RpcError Denial(AclResource resource, AclAccess access, ReadOnlySpan<byte> name) =>
        Denial(resource, access, Encoding.UTF8.GetString(name[..Math.Min(name.Length, ShownMax)]));

    /// <summary>Whether a response that the other authorizer permitted is also valid for this one.</summary>
    public bool HasSameRules(Authorizer other) =>
        Rules.HasSameRules(other.Rules) && HoldsInAllDatacenters == other.HoldsInAllDatacenters;
}
