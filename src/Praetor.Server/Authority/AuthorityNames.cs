using Praetor.Foundation.Ids;
using Praetor.Foundation.Signing;
using Praetor.Mesh.Spiffe;

namespace Praetor.Server.Authority;

/// <summary>The names in roots and intermediates. Each has a random part, so that no two authorities of a cluster have one name.</summary>
internal static class AuthorityNames
{
    public static SubjectNames OfRoot(string trustDomain, IIdSource ids) => Of("pri", trustDomain, ids);

    /// <summary>Consul leaves the subject of an intermediate empty, which RFC 5280, section 4.1.2.6, forbids.</summary>
    public static SubjectNames OfIntermediate(string trustDomain, IIdSource ids) => Of("sec", trustDomain, ids);

    private static SubjectNames Of(string kind, string trustDomain, IIdSource ids) =>
        new()
        {
            CommonName = $"{kind}-{ids.NewUuid()[^8..]}.consul.ca.{string.Concat(trustDomain.Take(8))}.consul",
            Uris = [new AuthoritySpiffeId(trustDomain).ToString()],
        };
}
