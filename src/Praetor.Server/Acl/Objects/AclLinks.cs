using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.State;

namespace Praetor.Server.Acl.Objects;

/// <summary>
/// Resolves links to policies and roles. A write stores only IDs. A read adds the current names, and omits links to
/// deleted objects.
/// </summary>
internal static class AclLinks
{
    /// <summary>Converts the links of a request to distinct IDs for the Raft log.</summary>
    public static RpcResult<AclLink[]?> ToPolicies(StateView view, IReadOnlyList<AclLink>? links) =>
        Resolve(
            links,
            "policy",
            link => (link.ID.Length > 0 ? view.AclPolicyById(link.ID) : view.AclPolicyByName(link.Name))?.ID
        );

    /// <inheritdoc cref="ToPolicies"/>
    public static RpcResult<AclLink[]?> ToRoles(StateView view, IReadOnlyList<AclLink>? links) =>
        Resolve(
            links,
            "role",
            link => (link.ID.Length > 0 ? view.AclRoleById(link.ID) : view.AclRoleByName(link.Name))?.ID
        );

    public static AclToken WithCurrentLinks(this AclToken token, StateView view) =>
        token with
        {
            Policies = Current(token.Policies, id => view.AclPolicyById(id)?.Name),
            Roles = Current(token.Roles, id => view.AclRoleById(id)?.Name),
        };

    public static AclRole WithCurrentLinks(this AclRole role, StateView view) =>
        role with
        {
            Policies = Current(role.Policies, id => view.AclPolicyById(id)?.Name),
        };

    public static bool Has(IReadOnlyList<AclLink>? links, string id) =>
        (links ?? []).Any(link => NameCase.Same(link.ID, id));

    /// <summary>Returns the token's roles, without deleted roles.</summary>
    public static AclRole[] ListRoles(AclToken token, StateView view) =>
        AclSteps.Existing(token.Roles?.Select(link => link.ID), id => view.AclRoleById(id)?.WithCurrentLinks(view));

    /// <summary>
    /// Returns the IDs of the policies that a token links to, directly or through a role. Some of these policies may
    /// have been deleted.
    /// </summary>
    public static IEnumerable<string> ListPolicyIds(AclToken token, StateView view) =>
        (token.Policies ?? [])
            .Concat((token.Roles ?? []).SelectMany(link => view.AclRoleById(link.ID)?.Policies ?? []))
            .Select(link => link.ID);

    private static RpcResult<AclLink[]?> Resolve(
        IReadOnlyList<AclLink>? links,
        string kind,
        Func<AclLink, string?> idOf
    )
    {
        var ids = new List<string>();
        foreach (var link in links ?? [])
        {
            if (idOf(link) is not { } id)
            {
                return RpcError.Invalid(
                    link.ID.Length > 0
                        ? $"No such ACL {kind} with ID {GoQuote.Quote(link.ID)}"
                        : $"No such ACL {kind} with name {GoQuote.Quote(link.Name)}"
                );
            }

            ids.Add(id);
        }

        return ids.Count == 0 ? null : ids.Distinct().Select(id => new AclLink { ID = id }).ToArray();
    }

    private static AclLink[]? Current(IReadOnlyList<AclLink>? links, Func<string, string?> nameOf) =>
        links
            ?.Select(link => nameOf(link.ID) is { } name ? link with { Name = name } : null)
            .OfType<AclLink>()
            .ToArray();
}
