using Praetor.Foundation.Text;

namespace Praetor.Model.Acl;

/// <summary>
/// What a team owns. The team <c>shop</c> has the service <c>shop</c>, the services <c>shop-*</c> and the KV prefix
/// <c>shop/</c>. A team is not stored anywhere, because everything follows from its name. Pure.
/// </summary>
/// <param name="Name">A name that <see cref="Validate"/> accepts.</param>
public sealed record TeamScope(string Name)
{
    public const string Reader = "reader";
    public const string Member = "member";
    public const string Admin = "admin";

    // The longest label in DNS, which also limits the names of services.
    private const int NameLengthMax = 63;

    // Servers, mesh gateways, Nomad and Vault register services or store keys under these names.
    private static readonly string[] Reserved = ["consul", "mesh", "nomad", "vault"];

    public string KeyPrefix => $"{Name}/";

    /// <summary>Returns why a team cannot have the name, or null.</summary>
    public static string? Validate(string name)
    {
        // Without a dash in a name, no scope can contain another.
        if (
            name.Length is 0 or > NameLengthMax
            || !name.All(static it => char.IsAsciiLetterLower(it) || char.IsAsciiDigit(it))
        )
        {
            return $"A team's name must consist of 1 to {NameLengthMax} lowercase letters and digits, so that the services of two teams cannot overlap";
        }

        return Reserved.Contains(name) ? $"The name {name} is reserved, so a team cannot have it" : null;
    }

    /// <summary>The only team that could own a service, whether that team exists or not. Null if no team could.</summary>
    public static TeamScope? FindOwner(string service) =>
        service.Split('-')[0] is var name && Validate(name) is null ? new(name) : null;

    /// <summary>The name of one of the team's roles, and of the policy that this role adds.</summary>
    public string NameRole(string role) => $"team-{Name}-{role}";

    /// <summary>Compares exactly, as ACL rules do.</summary>
    public bool Contains(string service) =>
        service.StartsWith(Name, StringComparison.Ordinal)
        && (service.Length == Name.Length || service[Name.Length] == '-');

    /// <summary>
    /// Whether the token's only grant is one that the team may issue, no matter who has created the token. Its links
    /// must have their current names.
    /// </summary>
    public bool Owns(AclToken token) =>
        FindOnlyService(token) is { } service ? Contains(service) : FindOnlyRole(token) is Reader or Member;

    /// <summary>Returns <see cref="Reader"/>, <see cref="Member"/> or <see cref="Admin"/> if the token has nothing else.</summary>
    public string? FindOnlyRole(AclToken token) =>
        token is { Roles: [var only] } && CountGrants(token) == 1
            ? Array.Find([Reader, Member, Admin], it => NameCase.Same(only.Name, NameRole(it)))
            : null;

    private static string? FindOnlyService(AclToken token) =>
        token is { ServiceIdentities: [var only] } && CountGrants(token) == 1 ? only.ServiceName : null;

    private static int CountGrants(AclToken token) =>
        (token.Policies?.Count ?? 0)
        + (token.Roles?.Count ?? 0)
        + (token.ServiceIdentities?.Count ?? 0)
        + (token.NodeIdentities?.Count ?? 0)
        + (token.TemplatedPolicies?.Count ?? 0);
}
