using Praetor.Model.Acl;

namespace Praetor.Acl.Rules;

/// <summary>A policy, identity or templated policy that gives a token rules in one datacenter.</summary>
/// <param name="Kind"><c>policy</c>, <c>service-identity</c>, <c>node-identity</c> or <c>templated-policy</c>.</param>
/// <param name="Name">The name of the policy, service, node or template.</param>
public sealed record RuleSource(string Kind, string Name)
{
    /// <summary>The rules, in HCL or JSON.</summary>
    public required string Text { get; init; }

    /// <summary>The ID of a policy; empty for the other kinds.</summary>
    public string Id { get; init; } = "";

    /// <summary>The role through which the token has it; null if the token has it directly.</summary>
    public AclRole? Role { get; init; }

    /// <summary>
    /// Collects the rule sources of a token and its roles. Skips deleted policies, and sources that are limited to
    /// other datacenters.
    /// </summary>
    /// <returns>The sources, and whether any source, even a skipped one, is limited to some datacenters.</returns>
    public static (RuleSource[] Sources, bool IsLimited) From(
        AclToken token,
        IReadOnlyList<AclRole> roles,
        Func<string, AclPolicy?> policyById,
        string datacenter
    )
    {
        var sources = new List<RuleSource>();
        var isLimited = false;
        Add(null, token.Policies, token.ServiceIdentities, token.NodeIdentities, token.TemplatedPolicies);
        foreach (var role in roles)
        {
            Add(role, role.Policies, role.ServiceIdentities, role.NodeIdentities, role.TemplatedPolicies);
        }

        return ([.. sources], isLimited);

        bool Applies(IReadOnlyList<string>? datacenters)
        {
            isLimited |= datacenters is [_, ..];
            return datacenters is null or [] || datacenters.Contains(datacenter);
        }

        void Add(
            AclRole? role,
            IReadOnlyList<AclLink>? policies,
            IReadOnlyList<AclServiceIdentity>? services,
            IReadOnlyList<AclNodeIdentity>? nodes,
            IReadOnlyList<AclTemplatedPolicy>? templated
        )
        {
            RuleSource[] own =
            [
                .. (policies ?? [])
                    .Select(link => policyById(link.ID))
                    .OfType<AclPolicy>()
                    .Where(it => Applies(it.Datacenters))
                    .Select(From),
                .. (services ?? []).Where(it => Applies(it.Datacenters)).Select(From),
                .. (nodes ?? []).Where(it => Applies([it.Datacenter])).Select(From),
                .. (templated ?? []).Where(it => Applies(it.Datacenters)).Select(From),
            ];
            sources.AddRange(own.Select(source => source with { Role = role }));
        }
    }

    private static RuleSource From(AclPolicy policy) =>
        new("policy", policy.Name) { Id = policy.ID, Text = policy.Rules };

    private static RuleSource From(AclServiceIdentity identity) =>
        new("service-identity", identity.ServiceName) { Text = PolicyTemplate.Service.Render(identity.ServiceName) };

    private static RuleSource From(AclNodeIdentity identity) =>
        new("node-identity", identity.NodeName) { Text = PolicyTemplate.Node.Render(identity.NodeName) };

    // An unknown template from a newer version grants nothing.
    private static RuleSource From(AclTemplatedPolicy policy) =>
        new("templated-policy", policy.TemplateName)
        {
            Text = PolicyTemplate.Find(policy.TemplateName)?.Render(policy.TemplateVariables?.Name ?? "") ?? "",
        };
}
