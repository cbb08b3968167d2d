using Praetor.Cli.Acl.Grants;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.RestClient.Acl;

namespace Praetor.Cli.Acl.Tokens;

/// <summary>
/// A token with all rules that apply to it. The agent is asked for the rules of identities and templates.
/// </summary>
internal sealed class ExpandedTokenText(AclApi api, AclExpandedToken expanded)
{
    public async Task<string> ReadAsync(bool showsMeta, CancellationToken cancellationToken)
    {
        var lines = await FormatLinesAsync(GrantSet.From(expanded.Token), cancellationToken);
        return TokenText.FormatHead(expanded.Token, showsMeta)
            + string.Concat(lines.Select(static line => line + "\n"))
            + $"""
                === End of Authorizer Layer 0: Token ===
                === Start of Authorizer Layer 2: Agent Configuration Defaults (Inherited) ===
                Description: Set by the agent that resolves the token; other agents may have other settings
                Resolved By Agent: {GoQuote.Quote(expanded.ResolvedByAgent)}

                Default Policy: {expanded.AgentAclDefaultPolicy}
                {'\t'}Description: Applies when no rule matches (acl.default_policy)

                Down Policy: {expanded.AgentAclDownPolicy}
                {'\t'}Description: Applies when the token cannot be read from the servers (acl.down_policy)

                """;
    }

    private async Task<IEnumerable<string>> FormatLinesAsync(GrantSet grants, CancellationToken cancellationToken)
    {
        var policies = grants.Policies.Join(
            expanded.ExpandedPolicies ?? [],
            link => link.ID,
            policy => policy.ID,
            (_, policy) => policy
        );
        var roles = grants.Roles.Join(
            expanded.ExpandedRoles ?? [],
            link => link.ID,
            role => role.ID,
            (_, role) => role
        );
        return
        [
            .. Section(
                "Policies:",
                [
                    .. policies.SelectMany(policy =>
                        Below(
                            $"Policy Name: {policy.Name}",
                            [$"ID: {policy.ID}", .. FormatDatacenters(policy), .. FormatRules(policy)]
                        )
                    ),
                ]
            ),
            .. await SectionAsync(
                "Service Identities:",
                grants.Services,
                service =>
                    IdentityAsync(
                        GrantText.Format(service),
                        ("builtin/service", service.ServiceName),
                        cancellationToken
                    )
            ),
            .. await SectionAsync(
                "Node Identities:",
                grants.Nodes,
                node => IdentityAsync(GrantText.Format(node), ("builtin/node", node.NodeName), cancellationToken)
            ),
            .. await SectionAsync(
                "Templated Policies:",
                grants.Templated,
                policy => TemplatedAsync(policy, cancellationToken)
            ),
            .. await SectionAsync("Roles:", roles, role => RoleAsync(role, cancellationToken)),
        ];
    }

    private async Task<IEnumerable<string>> IdentityAsync(
        string title,
        (string Template, string Name) source,
        CancellationToken cancellationToken
    )
    {
        var policy = new AclTemplatedPolicy
        {
            TemplateName = source.Template,
            TemplateVariables = new() { Name = source.Name },
        };
        return Below($"Name: {title}", FormatRules(await api.PreviewAsync(policy, cancellationToken)));
    }

    private async Task<IEnumerable<string>> TemplatedAsync(
        AclTemplatedPolicy policy,
        CancellationToken cancellationToken
    )
    {
        var details = GrantText.FormatLines(policy).Skip(1).Select(static line => line.TrimStart());
        return Below(
            policy.TemplateName,
            details.Concat(FormatRules(await api.PreviewAsync(policy, cancellationToken)))
        );
    }

    private async Task<IEnumerable<string>> RoleAsync(AclRole role, CancellationToken cancellationToken)
    {
        var grants = await FormatLinesAsync(GrantSet.From(role), cancellationToken);
        return Below($"Role Name: {role.Name}", [$"ID: {role.ID}", $"Description: {role.Description}", .. grants]);
    }

    private static IEnumerable<string> FormatDatacenters(AclPolicy policy) =>
        policy.Datacenters is { Count: > 0 } names ? [$"Datacenters: {string.Join(", ", names)}"] : [];

    private static IEnumerable<string> FormatRules(AclPolicy? policy) =>
        policy is null
            ? []
            : [$"Description: {policy.Description}", .. Below("Rules:", policy.Rules.Trim('\n').Split('\n')), ""];

    private static async Task<IEnumerable<string>> SectionAsync<T>(
        string heading,
        IEnumerable<T> items,
        Func<T, Task<IEnumerable<string>>> linesOf
    )
    {
        var lines = new List<string>();
        foreach (var item in items)
        {
            lines.AddRange(await linesOf(item));
        }

        return Section(heading, lines);
    }

    private static IEnumerable<string> Section(string heading, List<string> lines) =>
        lines.Count == 0 ? [] : Below(heading, lines);

    private static IEnumerable<string> Below(string heading, IEnumerable<string> lines) =>
        lines.Select(static line => line.Length == 0 ? "" : "\t" + line).Prepend(heading);
}
