using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Praetor.Certificates.Chains;
using Praetor.Certificates.Pem;

namespace Praetor.Certificates.Trust;

/// <summary>
/// A set of trusted CAs, and the only place that verifies a peer's certificate. It accepts what Go's <c>crypto/x509</c>
/// accepts, never fetches a URL from a certificate, and does not check revocation. See docs/internals/certificates.md.
/// Immutable and thread-safe.
/// </summary>
public sealed class CertificateTrust
{
    // Error texts are truncated to this length, because they repeat names that the peer chose.
    private const int FaultLengthMax = 600;

    private readonly Lazy<List<ChainCertificate>> _caCertificates;

    private CertificateTrust(Func<List<ChainCertificate>> caCertificates) => _caCertificates = new(caCertificates);

    /// <summary>The system CAs. They are loaded on first use.</summary>
    public static CertificateTrust Machine { get; } = new(MachineCACertificates);

    /// <summary>Each CA certificate in PEM, without any other content of its file.</summary>
    public IReadOnlyList<string> Pems => [.. CACertificates.Select(static it => it.Pem)];

    /// <summary>For <see cref="Machine"/>, the first access loads the system CAs.</summary>
    internal IReadOnlyList<ChainCertificate> CACertificates => _caCertificates.Value;

    // Windows adds CAs on demand, and both Windows and macOS keep lists of distrusted CAs. Go also uses the system's
    // verifier there.
    private bool UsesSystemRoots => this == Machine && !OperatingSystem.IsLinux();

    /// <summary>Trusts the certificates in a PEM text, which need not be self-signed.</summary>
    /// <param name="pem">The text. Blocks of other kinds are ignored.</param>
    /// <param name="skipped">
    /// Called with the reason for each certificate that is damaged. As in Go, the others are used.
    /// </param>
    /// <returns>Null if the text has no certificate that can be used.</returns>
    public static CertificateTrust? FromPem(string pem, Action<string>? skipped = null)
    {
        var caCertificates = new List<ChainCertificate>();
        foreach (var (number, encoded) in PemBlocks.Certificates(pem).Index())
        {
            try
            {
                using var certificate = X509CertificateLoader.LoadCertificate(encoded);
                caCertificates.Add(new ChainCertificate(certificate));
            }
            catch (CryptographicException damaged)
            {
                skipped?.Invoke($"certificate {number + 1}: {damaged.Message}");
            }
        }

        return caCertificates.Count > 0 ? new CertificateTrust(() => caCertificates) : null;
    }

    /// <summary>Trusts the CAs of all these sets.</summary>
    internal static CertificateTrust Union(IReadOnlyList<CertificateTrust> sets) =>
        new(() => [.. sets.SelectMany(static set => set.CACertificates)]);

    /// <summary>Whether the peer's certificate matches a host. This does not verify the chain.</summary>
    public static bool HasName(SslStream connection, string host) =>
        connection.RemoteCertificate is X509Certificate2 certificate && HasName(certificate, host);

    /// <summary>Whether a certificate matches a host. This does not verify the chain.</summary>
    public static bool HasName(X509Certificate2 certificate, string host) =>
        HostNames.Validate(new ChainCertificate(certificate), host) is null;

    /// <summary>A certificate's URI alternative names, without normalization. This does not verify the chain.</summary>
    /// <returns>None if the certificate is malformed.</returns>
    public static IReadOnlyList<string> GetUris(X509Certificate2 certificate) => ReadNames(certificate, NameKind.Uri);

    /// <summary>
    /// The DNS names in the peer's certificate, or an empty list if it presented none. This does not verify the chain.
    /// </summary>
    public static IReadOnlyList<string> ReadDnsNames(SslStream connection) =>
        connection.RemoteCertificate is X509Certificate2 certificate ? ReadNames(certificate, NameKind.Dns) : [];

    /// <summary>A certificate's DNS names and wildcards. This does not verify the chain.</summary>
    public static IReadOnlyList<string> GetDnsNames(X509Certificate2 certificate) =>
        ReadNames(certificate, NameKind.Dns);

    private static IReadOnlyList<string> ReadNames(X509Certificate2 certificate, NameKind kind)
    {
        try
        {
            var names = certificate
                .Extensions.OfType<X509SubjectAlternativeNameExtension>()
                .SelectMany(static it => GeneralName.Decode(it.RawData));
            return [.. names.Where(it => it.Kind == kind).Select(static it => it.Text)];
        }
        catch (CryptographicException)
        {
            return [];
        }
    }

    /// <summary>
    /// Why a peer is not trusted, as Go's error text that begins with <c>x509:</c>; null if it is trusted.
    /// </summary>
    /// <param name="own">The peer's leaf certificate.</param>
    /// <param name="sent">The further certificates that it has sent.</param>
    /// <param name="purpose">One of <see cref="CertificatePurpose"/>.</param>
    /// <param name="host">The DNS name or IP address that the certificate must be for; null for any.</param>
    /// <param name="now">The time at which the certificates must be valid.</param>
    public string? Validate(
        X509Certificate2 own,
        IEnumerable<X509Certificate2> sent,
        Oid purpose,
        string? host,
        DateTimeOffset now
    )
    {
        try
        {
            var search = new ChainSearch(
                CACertificates,
                [.. sent.Select(static it => new ChainCertificate(it))],
                purpose,
                now
            );
            return FormatError(search.Validate(new ChainCertificate(own), host));
        }
        catch (CryptographicException malformed)
        {
            return FormatError(malformed.Message);
        }
    }

    /// <summary>Truncates a peer's text and replaces its control characters, so that it is safe to log.</summary>
    internal static string Printable(string text) =>
        string.Concat(
            text.EnumerateRunes().Take(FaultLengthMax).Select(static it => Rune.IsControl(it) ? new Rune('?') : it)
        );

    /// <summary>
    /// The chain policy that every handshake needs, whether it verifies the peer or not. <see cref="SslStream"/> always
    /// builds a chain of its own, which collects the certificates that the peer has sent. Without a policy it would
    /// fetch issuers from the addresses in them.
    /// </summary>
    internal static X509ChainPolicy BuildChainPolicy(CertificateTrust? trust) =>
        new()
        {
            TrustMode = trust is { UsesSystemRoots: true }
                ? X509ChainTrustMode.System
                : X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };

    /// <summary>
    /// Verifies the certificate and chain that a handshake with <see cref="BuildChainPolicy"/> passes to its callback.
    /// </summary>
    internal string? Validate(X509Certificate2 own, X509Chain chain, Oid purpose, string? host)
    {
        var now = TimeProvider.System.GetUtcNow();
        if (!UsesSystemRoots)
        {
            return Validate(own, chain.ChainPolicy.ExtraStore, purpose, host, now);
        }

        return chain is { ChainStatus: [], ChainElements: [.., var root] }
            ? new CertificateTrust(() => [new ChainCertificate(root.Certificate)]).Validate(
                own,
                chain.ChainElements.Select(static element => element.Certificate),
                purpose,
                host,
                now
            )
            : FormatError($"certificate is not trusted: {chain.ChainStatus.FirstOrDefault().StatusInformation}");
    }

    private static string? FormatError(string? fault) => fault is null ? null : $"x509: {Printable(fault)}";

    private static List<ChainCertificate> MachineCACertificates()
    {
        if (OperatingSystem.IsLinux())
        {
            return [.. FromPem(SystemCAFiles.Read(Environment.GetEnvironmentVariable))?.CACertificates ?? []];
        }

        using var store = new X509Store(StoreName.Root, StoreLocation.LocalMachine, OpenFlags.ReadOnly);
        return [.. FromPem(store.Certificates.ExportCertificatePems())?.CACertificates ?? []];
    }
}
