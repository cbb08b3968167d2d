using Praetor.Foundation.Ids;
using Praetor.Foundation.Signing;
using Praetor.Mesh.Spiffe;

namespace Praetor.Server.CA;

/// <summary>
/// Builds the names in root and intermediate certificates. Each name has a random component, so that no two CAs of a
/// cluster have the same name.
/// </summary>
internal static class CANames
{
    public static SubjectNames CreateForPrimary(string provider, string trustDomain, IIdSource ids) =>
        Create($"pri-{ids.NewUuid()[^8..]}.{provider}", trustDomain);

    /// <summary>
    /// Consul's built-in provider leaves the subject of an intermediate empty, which RFC 5280, section 4.1.2.6,
    /// forbids.
    /// </summary>
    public static SubjectNames CreateForSecondary(string provider, string trustDomain, IIdSource ids) =>
        Create($"sec-{ids.NewUuid()[^8..]}.{provider}", trustDomain);

    private static SubjectNames Create(string start, string trustDomain) =>
        new()
        {
            CommonName = $"{start}.ca.{string.Concat(trustDomain.Take(8))}.consul",
            Uris = [new CASpiffeId(trustDomain).ToString()],
        };
}
