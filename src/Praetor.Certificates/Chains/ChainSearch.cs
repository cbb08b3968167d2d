using System.Globalization;
using System.Security.Cryptography;

namespace Praetor.Certificates.Chains;

/// <summary>
/// One search for a valid chain from a peer's certificate to a trusted CA (RFC 5280, section 6). It is depth-first and
/// tries every issuer, so an expired or cross-signed form of a certificate does not hide the valid one (RFC 4158,
/// section 2.4).
/// </summary>
/// <remarks>
/// 1. The leaf certificate must be currently valid, and must match the host.
/// 2. Each issuer, including the CA, must be currently valid, be allowed to sign, and have signed the previous
///    certificate.
/// 3. The chain must end at a trusted CA, which need not be self-signed. The leaf certificate may itself be trusted.
/// 4. The whole chain must permit the purpose and the names. This is checked last, so that no time is spent on
///    constraints that no trusted CA has signed.
/// </remarks>
/// <param name="caCertificates">The trusted certificates.</param>
/// <param name="sent">The further certificates that the peer has sent, in any order. None of them is trusted.</param>
/// <param name="purpose">The extended key usage that is needed.</param>
/// <param name="now">The time at which all certificates must be valid.</param>
internal sealed class ChainSearch(
    IReadOnlyList<ChainCertificate> caCertificates,
    IReadOnlyList<ChainCertificate> sent,
    Oid purpose,
    DateTimeOffset now
)
{
    // As in Go, a chain is rejected after this many signature checks. A peer could send certificates that all sign each
    // other.
    private const int SignaturesMax = 100;

    private readonly List<ChainCertificate> _chain = [];
    private int _signatures;

    // The first fault found in any candidate chain; reported if none is valid.
    private string? _fault;

    /// <summary>Go's error text if there is no valid chain; null if there is one.</summary>
    /// <param name="own">The peer's leaf certificate.</param>
    /// <param name="host">The host that the certificate must match, or null for any.</param>
    public string? Validate(ChainCertificate own, string? host)
    {
        if ((ValidateCertificate(own) ?? (host is null ? null : HostNames.Validate(own, host))) is { } fault)
        {
            return fault;
        }

        _chain.Add(own);
        var isTrusted = caCertificates.Any(own.IsSameAs) ? Holds(ValidateChain()) : ReachesCA();
        return isTrusted ? null : _fault ?? "certificate signed by unknown authority";
    }

    /// <summary>A time as in Go's error texts.</summary>
    public static string FormatTime(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);

    private bool ReachesCA() =>
        caCertificates.Any(issuer => ContinuesWith(issuer, isCA: true))
        || sent.Any(issuer => ContinuesWith(issuer, isCA: false));

    private bool ContinuesWith(ChainCertificate issuer, bool isCA)
    {
        var last = _chain[^1];
        if (!last.NamesAsIssuer(issuer) || _chain.Exists(issuer.HasSameSubject) || !IsSignedBy(last, issuer))
        {
            return false;
        }

        if (!Holds(ValidateCertificate(issuer) ?? ValidateIssuer(issuer, isCA)))
        {
            return false;
        }

        _chain.Add(issuer);
        var isValid = isCA ? Holds(ValidateChain()) : ReachesCA();
        _chain.RemoveAt(_chain.Count - 1);
        return isValid;
    }

    private bool IsSignedBy(ChainCertificate certificate, ChainCertificate issuer) =>
        Holds(ValidateSignatureCheck(certificate)) && certificate.Signature.IsMadeWith(issuer.Key);

    private string? ValidateSignatureCheck(ChainCertificate certificate)
    {
        if (++_signatures > SignaturesMax)
        {
            return "signature check attempts limit reached while verifying certificate chain";
        }

        if (!certificate.Signature.IsSupported)
        {
            return "cannot verify signature: insecure or unknown algorithm";
        }

        return null;
    }

    private string? ValidateCertificate(ChainCertificate certificate)
    {
        const string Lapsed = "certificate has expired or is not yet valid: current time";
        if (certificate.HasUnknownCriticalExtension)
        {
            return "unhandled critical extension";
        }

        if (now < certificate.NotBefore)
        {
            return $"{Lapsed} {FormatTime(now)} is before {FormatTime(certificate.NotBefore)}";
        }

        if (now > certificate.NotAfter)
        {
            return $"{Lapsed} {FormatTime(now)} is after {FormatTime(certificate.NotAfter)}";
        }

        return null;
    }

    private string? ValidateIssuer(ChainCertificate issuer, bool isCA) =>
        !issuer.MaySign(isCA) ? "certificate is not authorized to sign other certificates"
        : _chain.Count - 1 > issuer.PathLengthMax ? "too many intermediates for path length constraint"
        : null;

    /// <summary>
    /// As in the Go version of Consul 1.16, an issuer's constraints apply to the leaf certificate's names and to the
    /// issuer's own names.
    /// </summary>
    private string? ValidateChain()
    {
        foreach (var issuer in _chain.Skip(1))
        {
            if (issuer.NameConstraints?.Validate([.. _chain[0].Names, .. issuer.Names]) is { } fault)
            {
                return $"a root or intermediate certificate is not authorized to sign for this name: {fault}";
            }
        }

        return _chain.TrueForAll(certificate => certificate.Permits(purpose))
            ? null
            : "certificate specifies an incompatible key usage";
    }

    private bool Holds(string? fault)
    {
        _fault ??= fault;
        return fault is null;
    }
}
