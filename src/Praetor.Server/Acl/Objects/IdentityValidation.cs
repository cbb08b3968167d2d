using Praetor.Acl.Rules;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Server.Acl.Objects;

/// <summary>
/// Checks the identities and templated policies of a token or role, and merges duplicates. The error texts are
/// Consul's.
/// </summary>
public static class IdentityValidation
{
    private const string InvalidName =
        "has an invalid name. Only lowercase alphanumeric characters, '-' and '_' are allowed";

    /// <summary>Returns the first validation error, or null.</summary>
    public static string? Validate(IAclGrants grants)
    {
        var (owner, isLocal) = grants is AclToken token ? ("token", token.Local) : ("role", false);
        return (grants.ServiceIdentities ?? [])
            .Select(it => Validate(it, owner, isLocal))
            .Concat((grants.NodeIdentities ?? []).Select(it => Validate(it, owner)))
            .Concat((grants.TemplatedPolicies ?? []).Select(it => Validate(it, owner)))
            .FirstOrDefault(fault => fault is not null);
    }

    /// <summary>Merges the identities of each service into one identity with the union of their datacenters.</summary>
    public static AclServiceIdentity[] Merged(IReadOnlyList<AclServiceIdentity>? identities) =>
        [
            .. (identities ?? [])
                .GroupBy(it => it.ServiceName)
                .Select(same => same.First() with { Datacenters = Union(same.Select(it => it.Datacenters)) }),
        ];

    public static AclNodeIdentity[]? Merged(IReadOnlyList<AclNodeIdentity>? identities) =>
        identities is null or [] ? null : [.. identities.Distinct()];

    /// <summary>Removes duplicates, and adds the ID of each template.</summary>
    public static AclTemplatedPolicy[]? Merged(IReadOnlyList<AclTemplatedPolicy>? policies) =>
        policies
            ?.DistinctBy(it =>
                (it.TemplateName, it.TemplateVariables?.Name ?? "", string.Join(' ', it.Datacenters ?? []))
            )
            .Select(it => it with { TemplateID = PolicyTemplate.Find(it.TemplateName)?.Id ?? "" })
            .ToArray();

    private static string[]? Union(IEnumerable<IReadOnlyList<string>?> lists) =>
        lists.SelectMany(list => list ?? []).Distinct().Order(StringComparer.Ordinal).ToArray() is [_, ..] all
            ? all
            : null;

    private static string? Validate(AclServiceIdentity identity, string owner, bool isLocal)
    {
        if (identity.ServiceName.Length == 0)
        {
            return $"Service identity is missing the service name field on this {owner}";
        }

        if (isLocal && identity.Datacenters is [_, ..])
        {
            return $"Service identity {GoQuote.Quote(identity.ServiceName)} cannot specify a list of datacenters on a local token";
        }

        if (!ObjectNames.IsIdentity(identity.ServiceName))
        {
            return $"Service identity {GoQuote.Quote(identity.ServiceName)} {InvalidName}";
        }

        return null;
    }

    private static string? Validate(AclNodeIdentity identity, string owner)
    {
        if (identity.NodeName.Length == 0)
        {
            return $"Node identity is missing the node name field on this {owner}";
        }

        if (identity.Datacenter.Length == 0)
        {
            return $"Node identity is missing the datacenter field on this {owner}";
        }

        if (!ObjectNames.IsIdentity(identity.NodeName))
        {
            return $"Node identity {InvalidName}";
        }

        return null;
    }

    private static string? Validate(AclTemplatedPolicy policy, string owner)
    {
        if (policy.TemplateName.Length == 0)
        {
            return $"templated policy is missing the template name field on this {owner}";
        }

        if (PolicyTemplate.Find(policy.TemplateName) is not { } template)
        {
            return $"no such ACL templated policy with Name {GoQuote.Quote(policy.TemplateName)}";
        }

        if (template.Validate(policy.TemplateVariables?.Name ?? "") is { } fault)
        {
            return $"validation error for templated policy {GoQuote.Quote(policy.TemplateName)}: {fault}";
        }

        return null;
    }
}
