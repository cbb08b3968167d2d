using System.Globalization;
using System.Text;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Acl.Rules;

/// <summary>
/// Shows identities and templated policies as policies, for previews and expanded tokens. They are never stored.
/// </summary>
public static class SyntheticPolicies
{
    private static readonly UInt128 FnvOffset = new(0x6c62272e07bb0142, 0x62b821756295c58d);
    private static readonly UInt128 FnvPrime = new(0x0000000001000000, 0x000000000000013b);

    /// <summary>One policy for each identity and templated policy of a token or role.</summary>
    public static IEnumerable<AclPolicy> Create(IAclGrants grants) =>
        [
            .. (grants.ServiceIdentities ?? []).Select(it =>
                Create(
                    PolicyTemplate.Service.Render(it.ServiceName),
                    it.Datacenters,
                    $"for service identity {GoQuote.Quote(it.ServiceName)}"
                )
            ),
            .. (grants.NodeIdentities ?? []).Select(it =>
                Create(
                    PolicyTemplate.Node.Render(it.NodeName),
                    [it.Datacenter],
                    $"for node identity {GoQuote.Quote(it.NodeName)}"
                )
            ),
            .. (grants.TemplatedPolicies ?? []).Select(Create),
        ];

    /// <summary>A template of a newer version gives a policy without rules.</summary>
    public static AclPolicy Create(AclTemplatedPolicy policy) =>
        Create(
            PolicyTemplate.Find(policy.TemplateName)?.Render(policy.TemplateVariables?.Name ?? "") ?? "",
            policy.Datacenters,
            $"generated from templated policy: {policy.TemplateName}"
        );

    private static AclPolicy Create(string rules, IReadOnlyList<string>? datacenters, string origin)
    {
        // FNV-1a with 128 bits: the same rules have the same ID.
        var id = Encoding
            .UTF8.GetBytes(rules)
            .Aggregate(FnvOffset, static (hash, next) => unchecked((hash ^ next) * FnvPrime))
            .ToString("x32", CultureInfo.InvariantCulture);
        return new AclPolicy
        {
            ID = id,
            Name = $"synthetic-policy-{id}",
            Description = $"synthetic policy {origin}",
            Rules = rules,
            Datacenters = datacenters,
        }.Hashed();
    }
}
