using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Issuing;
using Praetor.Certificates.Trust;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Text;

namespace Praetor.Platform.Tls;

/// <summary>Creates real keys and X.509 certificates with the system's cryptography.</summary>
public sealed class X509Issuer : ICertificateIssuer
{
    // OpenSSL needs several times as long to load a key and its certificate as to sign with them. A CA's record keeps its
    // key text as one object, so the loaded form lives as long as that record.
    private static readonly ConditionalWeakTable<string, LoadedSigner> Signers = [];

    /// <inheritdoc/>
    public string NewKey(string type, int bits)
    {
        using var key = SigningKey.Create(type, bits);
        return key.ToPem();
    }

    /// <inheritdoc/>
    public SubjectKey DerivePublicKey(string privateKey)
    {
        using var key = SigningKey.FromPem(privateKey);
        return ToSubjectKey(key.Public);
    }

    /// <inheritdoc/>
    public string NewRequest(string privateKey, SubjectNames names)
    {
        using var key = SigningKey.FromPem(privateKey);
        return CreateRequest(key, names);
    }

    /// <inheritdoc/>
    public (string PrivateKey, string Request) NewKeyAndRequest(string type, int bits, SubjectNames names)
    {
        using var key = SigningKey.Create(type, bits);
        return (key.ToPem(), CreateRequest(key, names));
    }

    /// <inheritdoc/>
    public SigningRequest ParseRequest(string request)
    {
        var loaded = PemText.Validate(request) is { } fault
            ? throw new CryptographicException(fault)
            : MeshCertificates.RequestFromPem(request);
        return new SigningRequest(ToSubjectKey(loaded.PublicKey), NamesIn(loaded.CertificateExtensions));
    }

    /// <inheritdoc/>
    public CertificateDetails GetDetails(string certificate)
    {
        using var loaded = MeshCertificates.FromPem(certificate);
        var serial = new BigInteger(loaded.SerialNumberBytes.Span, isUnsigned: true, isBigEndian: true);
        var issuer = loaded.Extensions.OfType<X509AuthorityKeyIdentifierExtension>().FirstOrDefault()?.KeyIdentifier;
        return new CertificateDetails
        {
            Fingerprint = ColonHex.Format(loaded.GetCertHash()),
            Key = ToSubjectKey(loaded.PublicKey),
            KeyId = ColonHex.Format(MeshCertificates.GetKeyId(loaded)),
            AuthorityKeyId = ColonHex.Format(issuer.GetValueOrDefault().Span),
            IsCA = loaded.Extensions.Any(static it =>
                it is X509BasicConstraintsExtension { CertificateAuthority: true }
            ),
            Names = NamesIn(loaded.Extensions),
            Terms = new CertificateTerms(
                (ulong)(serial & ulong.MaxValue),
                loaded.NotBefore.ToUniversalTime(),
                loaded.NotAfter.ToUniversalTime()
            ),
        };
    }

    /// <inheritdoc/>
    public string ReadAuthorityKeyId(string certificate) =>
        ColonHex.Format(MeshCertificates.ReadAuthorityKeyId(certificate).Span);

    /// <inheritdoc/>
    public string Sign(CertificatePlan plan, Signer signer)
    {
        var loaded = Load(signer);
        var subject = PublicKey.CreateFromSubjectPublicKeyInfo(Convert.FromBase64String(plan.Key.Encoded), out _);
        var digest = plan.Role == CertificateRole.Root ? loaded.Digest : HashAlgorithmName.SHA256;
        IEnumerable<X509Extension> extensions =
        [
            .. plan.Role == CertificateRole.Leaf
                ? MeshCertificates.ForLeaf()
                : MeshCertificates.ForCA(signsOnlyLeaves: plan.Role == CertificateRole.Intermediate),
            new X509SubjectKeyIdentifierExtension(MeshCertificates.GetKeyId(subject), critical: false),
            BuildExtension(plan.Names),
        ];
        return Issue(new(BuildSubject(plan.Names), subject, digest), extensions, plan.Terms, loaded);
    }

    /// <inheritdoc/>
    public string CrossSign(string root, CertificateTerms terms, Signer signer)
    {
        var issuer = Load(signer);
        using var loaded = MeshCertificates.FromPem(root);
        var extensions = loaded.Extensions.Where(static it => it is not X509AuthorityKeyIdentifierExtension);
        return Issue(new(loaded.SubjectName, loaded.PublicKey, issuer.Digest), extensions, terms, issuer);
    }

    /// <inheritdoc/>
    public string? ValidateChain(string certificate, string root, DateTimeOffset now)
    {
        using var loaded = MeshCertificates.FromPem(certificate);
        var trust =
            CertificateTrust.FromPem(root)
            ?? throw new CryptographicException("the root certificate is not a valid certificate");
        return trust.Validate(loaded, [], CertificatePurpose.Server, host: null, now);
    }

    private static string CreateRequest(SigningKey key, SubjectNames names)
    {
        var generator = key.Generator;
        var request = new CertificateRequest(BuildSubject(names), generator.PublicKey, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(BuildExtension(names));
        return request.CreateSigningRequestPem(generator) + "\n";
    }

    private static LoadedSigner Load(Signer signer)
    {
        if (!Signers.TryGetValue(signer.PrivateKey, out var loaded) || loaded.Certificate != signer.Certificate)
        {
            loaded = new LoadedSigner(signer.PrivateKey, signer.Certificate);
            Signers.AddOrUpdate(signer.PrivateKey, loaded);
        }

        return loaded;
    }

    private static string Issue(
        CertificateRequest request,
        IEnumerable<X509Extension> extensions,
        CertificateTerms terms,
        LoadedSigner issuer
    )
    {
        if (terms.NotAfter < terms.NotBefore)
        {
            throw new CryptographicException("the certificate would expire before it becomes valid");
        }

        var issuerKey = issuer.KeyId ?? MeshCertificates.GetKeyId(request.PublicKey);
        foreach (var extension in extensions)
        {
            request.CertificateExtensions.Add(extension);
        }

        request.CertificateExtensions.Add(
            X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(issuerKey)
        );
        var serial = new byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64BigEndian(serial, terms.Serial);
        using var signed = issuer.Sign(request, terms, serial);
        return signed.ExportCertificatePem() + "\n";
    }

    private static SubjectKey ToSubjectKey(PublicKey key)
    {
        MeshCertificates.CheckCurve(key);
        using var algorithm =
            key.GetECDsaPublicKey()
            ?? (AsymmetricAlgorithm?)key.GetRSAPublicKey()
            ?? throw new CryptographicException("the public key is neither ECDSA nor RSA");
        // Count the exact bits, because a modulus of 2,041 bits also has 256 bytes.
        var bits = algorithm is RSA rsa
            ? (int)
                new BigInteger(rsa.ExportParameters(false).Modulus, isUnsigned: true, isBigEndian: true).GetBitLength()
            : algorithm.KeySize;
        return new SubjectKey(
            Convert.ToBase64String(key.ExportSubjectPublicKeyInfo()),
            algorithm is RSA ? "rsa" : "ec",
            bits
        );
    }

    private static X500DistinguishedName BuildSubject(SubjectNames names)
    {
        var subject = new X500DistinguishedNameBuilder();
        if (names.CommonName.Length > 0)
        {
            subject.AddCommonName(names.CommonName);
        }

        return subject.Build();
    }

    // RFC 5280, section 4.2.1.6: critical where the subject is empty.
    private static X509Extension BuildExtension(SubjectNames names) =>
        new AlternativeNames
        {
            Dns = names.Dns,
            Addresses = names.Addresses,
            Uris = names.Uris,
        }.ToExtension(isCritical: names.CommonName.Length == 0);

    private static SubjectNames NamesIn(IEnumerable<X509Extension> extensions)
    {
        var names = AlternativeNames.In(extensions);
        return new SubjectNames
        {
            Dns = names.Dns,
            Addresses = names.Addresses,
            Uris = names.Uris,
            Emails = names.Emails,
        };
    }
}
