using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.ConfigEntries;

namespace Praetor.Migration.Findings;

/// <summary>
/// Finds the tokens, policies and names to which Praetor's ACLs apply differently, and what the command's own token may
/// not see.
/// </summary>
internal static class AclFindings
{
    public static IEnumerable<Finding> Examine(ClusterInventory cluster, TokenPermissions? permissions) =>
        !cluster.HasAcls
            ? []
            :
            [
                .. CheckOwnToken(permissions?.Own),
                .. (cluster.Acls?.LegacyTokens ?? []).Select(ReportLegacyToken),
                .. (cluster.Acls?.Policies ?? []).Select(CheckPolicy).OfType<Finding>(),
                .. CheckSpellings(cluster),
                .. permissions is null ? [] : CheckRulesForOtherSpellings(cluster, permissions),
                .. permissions is null ? [] : CheckCertificateReaders(cluster, permissions),
            ];

    /// <summary>
    /// Reports the lists that ACLs may have filtered. Old Consul versions never indicate filtering, and no version
    /// indicates it to a client without a token. A list therefore counts as complete only if the token's rules allow
    /// reading all of it.
    /// </summary>
    private static IEnumerable<Finding> CheckOwnToken(Authorizer? own)
    {
        (AclResource Resource, string Area, string Subject, string Rule)[] lists =
        [
            (AclResource.Node, Areas.Version, "nodes and their versions", """node_prefix "" { policy = "read" }"""),
            (
                AclResource.Service,
                Areas.Catalog,
                "services and their config entries",
                """service_prefix "" { policy = "read" }"""
            ),
            (AclResource.Query, Areas.Catalog, "prepared queries", """query_prefix "" { policy = "read" }"""),
            (AclResource.Intention, Areas.Intentions, "intentions", """service_prefix "" { policy = "read" }"""),
            (AclResource.Mesh, Areas.ConfigEntries, "config entries of the whole mesh", "operator = \"read\""),
        ];
        foreach (var (resource, area, subject, rule) in lists)
        {
            if (own is null)
            {
                yield return new(
                    Severity.NotChecked,
                    area,
                    subject,
                    "Consul hides what a token may not read. The command could not read its own token's rules, so these lists may be incomplete.",
                    "Run the command with a management token."
                );
            }
            else if (!own.AllowsPrefix(resource, AclAccess.Read, []))
            {
                yield return new(
                    Severity.NotChecked,
                    area,
                    subject,
                    "The token may not read all of these, and Consul hides the others.",
                    $"Run the command with a token that has the rule `{rule}` without exceptions."
                );
            }
        }
    }

    private static Finding ReportLegacyToken(AclToken token) =>
        new(
            Severity.WouldBreak,
            Areas.Acl,
            TokenPermissions.DescribeToken(token),
            "This is a legacy token. Praetor does not keep the rules of a legacy token, so the token would lose its permissions.",
            "Create a policy with the same rules, and run `consul acl token update -id ID -policy-name NAME -upgrade-legacy`."
        );

    private static Finding? CheckPolicy(AclPolicy policy)
    {
        var subject = $"policy {GoQuote.Quote(policy.Name)}";
        if (!PolicyParser.TryParse(policy.Rules, out _, out var error))
        {
            return new(
                Severity.WouldBreak,
                Areas.Acl,
                subject,
                $"Praetor cannot parse the rules, so every request with a token that has this policy would fail: {error}",
                "Correct the rules."
            );
        }

        return PolicyParser.ValidateNew(policy.Rules) is { } fault
            ? new(
                Severity.BehavesDifferently,
                Areas.Acl,
                subject,
                $"The stored policy keeps working, but Praetor would reject a write of the same rules: {fault}",
                "Correct the rules, also in the tool that writes the policy."
            )
            : null;
    }

    private static IEnumerable<Finding> CheckSpellings(ClusterInventory cluster) =>
        from spellings in cluster
            .Services.Select(static it => it.Service)
            .Concat(
                cluster
                    .Entries.Where(static it => ConfigEntryPermissions.IsOfService(it.Kind))
                    .Select(static it => it.Name)
            )
            .Distinct(StringComparer.Ordinal)
            .GroupBy(NameCase.Lower, StringComparer.Ordinal)
        where spellings.Count() > 1
        select new Finding(
            Severity.BehavesDifferently,
            Areas.Acl,
            $"services {string.Join(" and ", spellings.Select(static it => GoQuote.Quote(it)))}",
            "The names differ only in case. Praetor also checks a token's permission for the spelling that is stored, so it can deny a request that Consul allows.",
            "Use one spelling in all registrations and config entries, or give the tokens the same permission for each spelling."
        );

    /// <summary>Finds the registered names that a token may write in Consul only because of their case.</summary>
    private static IEnumerable<Finding> CheckRulesForOtherSpellings(
        ClusterInventory cluster,
        TokenPermissions permissions
    )
    {
        var names = cluster
            .Services.Select(static it => (Resource: AclResource.Service, Name: it.Service))
            .Concat(cluster.Nodes.Select(static it => (Resource: AclResource.Node, it.Name)))
            .Distinct()
            .ToList();

        // Tokens from logins are numerous, and share their rules.
        return from tokens in permissions.All.GroupBy(static it => it.RulesHash)
            from it in names
            where tokens.First().IsDeniedByOtherSpelling(it.Resource, AclAccess.Write, it.Name)
            select new Finding(
                Severity.WouldBreak,
                Areas.Acl,
                $"{it.Resource.Name} {GoQuote.Quote(it.Name)}, if it is registered with {Describe(tokens.First())}",
                "The token has a rule that does not allow writing another spelling of this name. Praetor applies that rule to every spelling, so it would deny the registration.",
                "Add a rule for exactly this spelling to the token's policy, or choose another name."
            );
    }

    /// <summary>Finds the tokens of API gateways that read their certificates with <c>operator:read</c>.</summary>
    private static IEnumerable<Finding> CheckCertificateReaders(
        ClusterInventory cluster,
        TokenPermissions permissions
    ) =>
        from certificate in cluster.Entries.Where(static it => it.Kind == ConfigEntryKinds.InlineCertificate).Take(1)
        from token in permissions.All
        where token.Allows(AclResource.Mesh, AclAccess.Read, "") && !token.CanRead(certificate)
        from gateway in cluster.Entries
        where gateway.Kind == ConfigEntryKinds.ApiGateway && token.RequireServiceWrite(gateway.Name) is null
        select new Finding(
            Severity.WouldBreak,
            Areas.Acl,
            $"api-gateway {GoQuote.Quote(gateway.Name)}, if it runs with {Describe(token)}",
            "The token may read inline certificates only through operator:read. In Praetor, that permission does not reveal private keys, so the gateway could not serve TLS.",
            "Add the rule `mesh = \"read\"` to the token's policy."
        );

    private static string Describe(Authorizer token) =>
        token.Token is { } stored ? TokenPermissions.DescribeToken(stored) : "a token";
}
