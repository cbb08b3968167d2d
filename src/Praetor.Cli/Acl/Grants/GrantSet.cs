using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.Grants;

/// <summary>The policies, roles and identities of a token or a role.</summary>
internal sealed record GrantSet
{
    public IReadOnlyList<AclLink> Policies { get; init; } = [];

    public IReadOnlyList<AclLink> Roles { get; init; } = [];

    public IReadOnlyList<AclServiceIdentity> Services { get; init; } = [];

    public IReadOnlyList<AclNodeIdentity> Nodes { get; init; } = [];

    public IReadOnlyList<AclTemplatedPolicy> Templated { get; init; } = [];

    public bool IsEmpty => Policies.Count + Roles.Count + Services.Count + Nodes.Count + Templated.Count == 0;

    public static GrantSet From(AclToken token) =>
        new()
        {
            Policies = token.Policies ?? [],
            Roles = token.Roles ?? [],
            Services = token.ServiceIdentities ?? [],
            Nodes = token.NodeIdentities ?? [],
            Templated = token.TemplatedPolicies ?? [],
        };

    public static GrantSet From(AclRole role) =>
        new()
        {
            Policies = role.Policies ?? [],
            Services = role.ServiceIdentities ?? [],
            Nodes = role.NodeIdentities ?? [],
            Templated = role.TemplatedPolicies ?? [],
        };

    public AclToken GivenTo(AclToken token) =>
        token with
        {
            Policies = Policies,
            Roles = Roles,
            ServiceIdentities = Services,
            NodeIdentities = Nodes,
            TemplatedPolicies = Templated,
        };

    public AclRole GivenTo(AclRole role) =>
        role with
        {
            Policies = Policies,
            ServiceIdentities = Services,
            NodeIdentities = Nodes,
            TemplatedPolicies = Templated,
        };

    /// <summary>
    /// Merges two sets. An added service identity replaces the existing one for the same service, so that its
    /// datacenters can be reduced. The server removes other duplicates.
    /// </summary>
    public GrantSet With(GrantSet added) =>
        new()
        {
            Policies = [.. Policies, .. added.Policies],
            Roles = [.. Roles, .. added.Roles],
            Services =
            [
                .. Services.Where(old => added.Services.All(given => given.ServiceName != old.ServiceName)),
                .. added.Services,
            ],
            Nodes = [.. Nodes.Union(added.Nodes)],
            Templated = [.. Templated, .. added.Templated],
        };
}
