using System.Collections.ObjectModel;
using System.Net.Security;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Chains;
using Praetor.Certificates.Pem;
using Praetor.Certificates.Trust;

namespace Praetor.Certificates.Connections;

/// <summary>
/// The certificate that this side presents, with its private key and the other certificates in its file. Thread-safe.
/// </summary>
public sealed class OwnCertificate
{
    private const string Remedy = "Replace it with a certificate that has a stronger key or signature";

    // Java rejects a handshake message above 32 KiB. The names of all public CAs together have about 15 KiB.
    private const int CANamesBytesMax = 30 * 1024;

    private readonly ConditionalWeakTable<CertificateTrust, NamingContext> _namingContexts = [];

    private OwnCertificate(X509Certificate2 pair, X509Certificate2[] further)
    {
        Chain = [new(pair), .. further.Select(static it => new ChainCertificate(it))];
        Context = NewContext(pair, further.AsReadOnly(), trust: null);
    }

    /// <summary>The subjects of the certificates in the file that are not sent, because OpenSSL rejects them.</summary>
    public IReadOnlyList<string> Omitted { get; private init; } = [];

    /// <summary>Why every handshake will fail, or null. Only <see cref="Parse"/> returns such a certificate.</summary>
    public string? Fault { get; private init; }

    /// <summary>The URI alternative names of the first certificate.</summary>
    public IReadOnlyList<string> Uris => CertificateTrust.GetUris(Context.TargetCertificate);

    /// <summary>When the first certificate expires.</summary>
    public DateTimeOffset ValidUntil => Chain[0].NotAfter;

    /// <summary>The certificates that are sent, in the order of their file.</summary>
    internal List<ChainCertificate> Chain { get; }

    internal SslStreamCertificateContext Context { get; }

    /// <summary>Whether the first certificate is valid for a host name or an IP address.</summary>
    public bool Covers(string host) => CertificateTrust.HasName(Context.TargetCertificate, host);

    /// <summary>
    /// Parses a certificate file and a key file. As in Go, peers receive all certificates in the file's order, except
    /// for the <see cref="Omitted"/> ones.
    /// </summary>
    /// <param name="certificatePem">The leaf certificate, followed by its chain.</param>
    /// <param name="keyPem">The private key.</param>
    /// <param name="trust">Returns the CAs at which the chain may end. Called only if OpenSSL rejects the chain.</param>
    /// <exception cref="CryptographicException">
    /// A certificate or the key is missing or malformed, they do not belong together, or handshakes would fail.
    /// </exception>
    public static OwnCertificate FromPem(string certificatePem, string keyPem, Func<CertificateTrust?>? trust = null)
    {
        var own = Parse(certificatePem, keyPem, trust);
        return own.Fault is null ? own : throw new CryptographicException(own.Fault);
    }

    /// <summary>Like <see cref="FromPem"/>, but the caller must report the <see cref="Fault"/>.</summary>
    public static OwnCertificate Parse(string certificatePem, string keyPem, Func<CertificateTrust?>? trust)
    {
        certificatePem = PemBlocks.RemoveHeaders(certificatePem);
        var pair = ForHandshakes(KeyPair.FromPem(certificatePem, PemBlocks.RemoveHeaders(keyPem)));
        X509Certificate2[] further =
        [
            .. PemBlocks
                .Certificates(certificatePem)
                .Skip(1)
                .Select(static it => X509CertificateLoader.LoadCertificate(it)),
        ];
        try
        {
            return Validate(pair, further) is null ? new(pair, further) : OmitRejected(pair, further, trust?.Invoke());
        }
        catch (NotSupportedException unusable)
        {
            throw new CryptographicException("the certificate's key cannot sign a handshake", unusable);
        }
    }

    private static string? Validate(X509Certificate2 pair, X509Certificate2[] further) =>
        TrialHandshake.Validate(NewContext(pair, further.AsReadOnly(), trust: null));

    private static OwnCertificate OmitRejected(
        X509Certificate2 pair,
        X509Certificate2[] further,
        CertificateTrust? trust
    )
    {
        var byAcceptance = further.ToLookup(it => Validate(pair, [it]) is null);
        X509Certificate2[] accepted = [.. byAcceptance[true]];
        if (Validate(pair, accepted) is { } fault)
        {
            return new(pair, further) { Fault = $"OpenSSL rejects the certificate {pair.Subject} ({fault}). {Remedy}" };
        }

        List<ChainCertificate> rejected = [.. byAcceptance[false].Select(static it => new ChainCertificate(it))];
        var own = new OwnCertificate(pair, accepted) { Omitted = [.. rejected.Select(static it => it.Subject.Name)] };
        if (own.FindNeeded(rejected, trust?.CACertificates ?? []) is { } needed)
        {
            return new(pair, further)
            {
                Fault =
                    $"OpenSSL rejects the intermediate certificate {needed.Subject.Name}, which peers need. {Remedy}",
            };
        }

        return own;
    }

    /// <summary>
    /// Follows the issuers from the leaf certificate to a CA, and returns a rejected certificate on that path, or null.
    /// </summary>
    private ChainCertificate? FindNeeded(
        List<ChainCertificate> rejected,
        IReadOnlyList<ChainCertificate> caCertificates
    )
    {
        List<ChainCertificate> path = [Chain[0]];
        while (!caCertificates.Any(path[^1].NamesAsIssuer))
        {
            var issuer = Chain.Concat(rejected).FirstOrDefault(path[^1].NamesAsIssuer);
            if (issuer is null || issuer.NamesAsIssuer(issuer) || path.Contains(issuer))
            {
                // Without a known CA, a cross-certificate looks like an intermediate certificate. If its signature is
                // obsolete, then current peers cannot use it in either case.
                return path.Find(it => rejected.Contains(it) && it.Signature.IsSupported);
            }

            path.Add(issuer);
        }

        return path.Find(rejected.Contains);
    }

    /// <summary>
    /// Returns a context whose handshakes name these CAs, so that a client with several certificates selects the right
    /// one. If the names are too long, or the system is not Linux, it names no CA, which permits any certificate.
    /// </summary>
    internal SslStreamCertificateContext GetNamingContext(CertificateTrust trust, CertificateTrust? further)
    {
        if (_namingContexts.TryGetValue(trust, out var known) && known.Further == further)
        {
            return known.Context;
        }

        List<ChainCertificate> all = [.. trust.CACertificates, .. further?.CACertificates ?? []];
        if (
            !OperatingSystem.IsLinux()
            || all.Sum(static it => sizeof(ushort) + it.Subject.RawData.Length) > CANamesBytesMax
        )
        {
            return Context;
        }

        var names = SslCertificateTrust.CreateForX509Collection(
            [.. all.Select(static it => X509Certificate2.CreateFromPem(it.Pem))],
            sendTrustInHandshake: true
        );
        var context = NewContext(Context.TargetCertificate, Context.IntermediateCertificates, names);
        _namingContexts.AddOrUpdate(trust, new(further, context));
        return context;
    }

    /// <summary>
    /// Windows does handshakes in another process, which cannot use a key in our memory. The import puts it into the
    /// account's key store.
    /// </summary>
    private static X509Certificate2 ForHandshakes(X509Certificate2 pair)
    {
        if (!OperatingSystem.IsWindows())
        {
            return pair;
        }

        using (pair)
        {
            return X509CertificateLoader.LoadPkcs12(pair.Export(X509ContentType.Pkcs12), password: null);
        }
    }

    /// <summary>
    /// Calls .NET's private constructor. The public <c>Create</c> sends only the one chain that it builds, which peers
    /// with the other root of a cross-signed CA would reject. It also reads all system CAs. The runtime ships with the
    /// program, and every handshake test fails if this constructor changes.
    /// </summary>
    [UnsafeAccessor(UnsafeAccessorKind.Constructor)]
    private static extern SslStreamCertificateContext NewContext(
        X509Certificate2 target,
        ReadOnlyCollection<X509Certificate2> intermediates,
        SslCertificateTrust? trust
    );

    private sealed record NamingContext(CertificateTrust? Further, SslStreamCertificateContext Context);
}
