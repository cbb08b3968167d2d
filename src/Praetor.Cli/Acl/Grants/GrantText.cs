using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.Grants;

/// <summary>Formats the policies, roles and identities of a token or a role.</summary>
internal static class GrantText
{
    public static TextBlock AddGrants(this TextBlock block, GrantSet grants) =>
        block
            .AddSection("Policies", grants.Policies.Select(Format))
            .AddSection("Roles", grants.Roles.Select(Format))
            .AddSection("Service Identities", grants.Services.Select(Format))
            .AddSection("Node Identities", grants.Nodes.Select(Format))
            .AddSection("Templated Policies", grants.Templated.SelectMany(FormatLines));

    public static string Format(AclServiceIdentity service) =>
        $"{service.ServiceName} (Datacenters: {AllOr(service.Datacenters)})";

    public static string Format(AclNodeIdentity node) => $"{node.NodeName} (Datacenter: {node.Datacenter})";

    private static string Format(AclLink link) => $"{link.ID} - {link.Name}";

    public static IEnumerable<string> FormatLines(AclTemplatedPolicy policy)
    {
        yield return policy.TemplateName;
        if (policy.TemplateVariables is { Name: not "" } variables)
        {
            yield return $"   Name: {variables.Name}";
        }

        yield return $"   Datacenters: {AllOr(policy.Datacenters)}";
    }

    private static string AllOr(IReadOnlyList<string>? datacenters) =>
        datacenters is null or [] ? "all" : string.Join(", ", datacenters);
}
