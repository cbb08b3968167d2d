using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Migration.Findings;

/// <summary>
/// Computes the permissions that Praetor would give the tokens of a Consul cluster in this datacenter.
/// </summary>
internal sealed class TokenPermissions
{
    private readonly RuleSets _ruleSets;
    private readonly ILookup<string, AclRole> _roles;
    private readonly ILookup<string, AclPolicy> _policies;
    private readonly string _datacenter;

    private TokenPermissions(AclInventory acls, string datacenter, bool allowsByDefault)
    {
        _ruleSets = new RuleSets(allowsByDefault);
        _roles = acls.Roles.ToLookup(static it => it.ID, StringComparer.Ordinal);
        _policies = acls.Policies.ToLookup(static it => it.ID, StringComparer.Ordinal);
        _datacenter = datacenter;
        Own = BuildPermissions(acls.Own);
        All = [.. acls.Tokens.Select(BuildPermissions)];
    }

    /// <summary>The permissions of the token with which the command runs.</summary>
    public Authorizer Own { get; }

    public IReadOnlyList<Authorizer> All { get; }

    /// <summary>
    /// Null if the ACL objects could not be read. An unknown default policy counts as <c>deny</c>, so that no finding
    /// is missed.
    /// </summary>
    public static TokenPermissions? FromInventory(ClusterInventory cluster) =>
        cluster.Acls is { } acls
            ? new TokenPermissions(
                acls,
                cluster.Members.Select(static it => it.Tags.GetValueOrDefault("dc", "")).FirstOrDefault(""),
                cluster.Agent?.AllowsByDefault ?? false
            )
            : null;

    /// <summary>Names a token by its accessor ID and its description.</summary>
    public static string DescribeToken(AclToken token) =>
        string.Join(
            ' ',
            new[]
            {
                "token",
                token.AccessorID,
                token.Description.Length > 0 ? GoQuote.Quote(token.Description) : "",
            }.Where(static it => it.Length > 0)
        );

    private Authorizer BuildPermissions(AclToken token)
    {
        var (sources, _) = RuleSource.From(
            token,
            [.. (token.Roles ?? []).SelectMany(link => _roles[link.ID])],
            id => _policies[id].FirstOrDefault(),
            _datacenter
        );
        // A policy that cannot be parsed has a finding of its own.
        return _ruleSets.Get(sources).TryGet(out var rules, out _)
            ? new Authorizer(rules, token.AccessorID) { Token = token }
            : Authorizer.DenyAll;
    }
}
