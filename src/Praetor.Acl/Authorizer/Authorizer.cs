using System.Text;
using Praetor.Acl.Rules;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;

namespace Praetor.Acl.Authorizer;

/// <summary>
/// Says what the bearer of a token may do. Every request is given one before it has any effect; it is immutable and may
/// be asked from any thread.
/// </summary>
public sealed class Authorizer(RuleSet rules, string accessorId)
{
    // Longer names are encoded on the heap.
    private const int NameBytesOnStack = 256;

    // Of a name in a denial. Less than other errors quote, because a caller without any right can get one for each
    // operation of a transaction.
    private const int ShownMax = 1024;

    /// <summary>Allows everything: for every request while access control is off.</summary>
    public static Authorizer ManageAll { get; } =
        new(
            new RuleSet([new Rule(AclResource.Acl, default, IsPrefix: true, RuleLevel.Write)], allowsByDefault: true),
            ""
        );

    /// <summary>Allows nothing: for methods that run without resolving the caller's token.</summary>
    public static Authorizer DenyAll { get; } = new(new RuleSet([], allowsByDefault: false), "");

    /// <summary>Names the token in errors and logs. Empty while access control is off.</summary>
    public string AccessorId { get; } = accessorId;

    /// <summary>
    /// The stored token; null for rights that come from elsewhere, such as the recovery token and the down policy.
    /// </summary>
    public AclToken? Token { get; init; }

    /// <summary>The policies and identities that the rules came from.</summary>
    public IReadOnlyList<RuleSource> Sources { get; init; } = [];

    /// <summary>
    /// Whether every datacenter is known to allow all that this one allows: the token is global, none of its policies
    /// or identities is limited to some datacenters, and no right comes from the default policy.
    /// </summary>
    public bool HoldsInAllDatacenters { get; init; }

    public bool IsAnonymous => AccessorId == AnonymousToken.AccessorId;

    /// <summary>True for a management token and while access control is off: no answer needs to be filtered.</summary>
    public bool AllowsEverything { get; } = rules.AllowsEverything;

    internal RuleSet Rules { get; } = rules;

    /// <summary>Whether this access to the one named thing is allowed.</summary>
    /// <param name="resource">The kind of thing.</param>
    /// <param name="access">What shall be done to it.</param>
    /// <param name="name">Its name; ignored for kinds that have none, such as the operator's.</param>
    public bool Allows(AclResource resource, AclAccess access, ReadOnlySpan<byte> name) =>
        AllowsEverything || Rules.Allows(Rules.Decide(resource, access, name), resource, access);

    /// <summary>The same for a name that is text.</summary>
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

    /// <summary>The same for a key, which may have any bytes.</summary>
    public RpcError? Require(AclResource resource, AclAccess access, ReadOnlySpan<byte> name) =>
        Allows(resource, access, name) ? null : Denial(resource, access, name);

    /// <summary>
    /// For a large request that is not decoded yet: null if the token may write anything, or read the tokens that it
    /// replicates.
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
        return new RpcError(RpcErrorCode.PermissionDenied, $"{WellKnownErrors.PermissionDenied}: {text}");
    }

    /// <summary>The same for a key, of which only what is shown is decoded.</summary>
    public RpcError Denial(AclResource resource, AclAccess access, ReadOnlySpan<byte> name) =>
        Denial(resource, access, Encoding.UTF8.GetString(name[..Math.Min(name.Length, ShownMax)]));

    /// <summary>Whether an answer that was decided with the other authorizer is right for this one too.</summary>
    public bool HasSameRules(Authorizer other) =>
        Rules.HasSameRules(other.Rules) && HoldsInAllDatacenters == other.HoldsInAllDatacenters;
}
