using Praetor.Certificates.Chains;
using Praetor.Certificates.Connections;

namespace Praetor.Certificates.Trust;

/// <summary>Whether a certificate is valid, about to expire, or invalid at a given time.</summary>
public enum CertificateAge
{
    /// <summary>It is valid, and there is no reason to warn.</summary>
    Valid,

    /// <summary>
    /// The remaining validity is less than 28 days, and less than a third of the certificate's lifetime.
    /// </summary>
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
    // Consul also warns 28 days ahead. Short-lived certificates are usually renewed after two thirds of their lifetime,
    // so their warning starts only then.
    private static readonly TimeSpan WarningTimeMax = TimeSpan.FromDays(28);

    /// <summary>The time of validity as an interval of ISO 8601.</summary>
    public string Period => $"{ChainSearch.FormatTime(NotBefore)}/{ChainSearch.FormatTime(NotAfter)}";

    /// <summary>
    /// Finds the first certificate to expire in the chain from this agent's certificate to a CA. Issuers are matched by
    /// name, and the one that expires last is used, so a renewed certificate hides the old one. If the agent has no
    /// certificate, the result is the last CA to expire. This is only for warnings, and verifies nothing.
    /// </summary>
    /// <returns>Null if there is neither a certificate nor a CA.</returns>
    public static ChainExpiry? Find(OwnCertificate? own, CertificateTrust? trust)
    {
        var caCertificates = trust?.CACertificates ?? [];
        var first = own is null
            ? Latest(caCertificates)
            : BuildChain(own, caCertificates).MinBy(static it => it.NotAfter);
        return first is null ? null : new ChainExpiry(first.Subject.Name, first.NotBefore, first.NotAfter);
    }

    public CertificateAge AgeAt(DateTimeOffset now) =>
        now < NotBefore || now > NotAfter ? CertificateAge.NotValid
        : NotAfter - now < WarningTimeMax && NotAfter - now < (NotAfter - NotBefore) / 3 ? CertificateAge.NearExpiry
        : CertificateAge.Valid;

    private static List<ChainCertificate> BuildChain(OwnCertificate own, IReadOnlyList<ChainCertificate> caCertificates)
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
