using Praetor.Certificates.Chains;
using Praetor.Certificates.Connections;

namespace Praetor.Certificates.Trust;

/// <summary>Where a time is in the life of a certificate.</summary>
public enum CertificateAge
{
    /// <summary>It is valid, and there is no reason to warn.</summary>
    Valid,

    /// <summary>It is valid for less than 28 days, and for less than a third of its life.</summary>
    NearExpiry,

    /// <summary>It has expired, or is not yet valid.</summary>
    NotValid,
}

/// <summary>The certificate that is the first to expire among those that an agent's connections depend on.</summary>
/// <param name="Subject">Its subject.</param>
/// <param name="NotBefore">When it became valid.</param>
/// <param name="NotAfter">When it expires.</param>
public sealed record ChainExpiry(string Subject, DateTimeOffset NotBefore, DateTimeOffset NotAfter)
{
    // As in Consul. Programs renew short-lived certificates after two thirds of their life, so for these the warning
    // begins then.
    private static readonly TimeSpan WarningTimeMax = TimeSpan.FromDays(28);

    /// <summary>The time of validity as an interval of ISO 8601.</summary>
    public string Period => $"{ChainSearch.TextOf(NotBefore)}/{ChainSearch.TextOf(NotAfter)}";

    /// <summary>
    /// Follows the issuers' names from our own certificate up to an authority. Of several certificates with one name
    /// the last to expire counts, so a renewed one hides the old one. Without a certificate of our own, the last
    /// authority to expire counts. This is for warnings, and verifies nothing.
    /// </summary>
    /// <returns>Null if there is neither a certificate nor an authority.</returns>
    public static ChainExpiry? Of(OwnCertificate? own, CertificateTrust? trust)
    {
        var caCertificates = trust?.CACertificates ?? [];
        var first = own is null ? Latest(caCertificates) : ChainOf(own, caCertificates).MinBy(static it => it.NotAfter);
        return first is null ? null : new ChainExpiry(first.Subject.Name, first.NotBefore, first.NotAfter);
    }

    /// <summary>Whether to warn at a time.</summary>
    public CertificateAge AgeAt(DateTimeOffset now) =>
        now < NotBefore || now > NotAfter ? CertificateAge.NotValid
        : NotAfter - now < WarningTimeMax && NotAfter - now < (NotAfter - NotBefore) / 3 ? CertificateAge.NearExpiry
        : CertificateAge.Valid;

    private static List<ChainCertificate> ChainOf(OwnCertificate own, IReadOnlyList<ChainCertificate> caCertificates)
    {
        List<ChainCertificate> issuers = [.. caCertificates, .. own.Chain[1..]];
        var chain = own.Chain[..1];
        while (!caCertificates.Any(chain[^1].IsSameAs) && Latest(issuers.Where(chain[^1].NamesAsIssuer)) is { } issuer)
        {
            issuers.RemoveAll(chain[^1].NamesAsIssuer);
            chain.Add(issuer);
        }

        return chain;
    }

    private static ChainCertificate? Latest(IEnumerable<ChainCertificate> certificates) =>
        certificates.MaxBy(static it => it.NotAfter);
}
