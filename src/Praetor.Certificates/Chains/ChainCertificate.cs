using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Praetor.Certificates.Chains;

/// <summary>
/// The decoded fields of a certificate that chain verification needs. It is immutable, and holds neither a native
/// resource nor the original certificate.
/// </summary>
internal sealed class ChainCertificate
{
    private const string AnyPurpose = "2.5.29.37.0";
    private const string EllipticCurveKey = "1.2.840.10045.2.1";

    // P-224, P-256, P-384 and P-521.
    private static readonly string[] Curves = ["1.3.132.0.33", "1.2.840.10045.3.1.7", "1.3.132.0.34", "1.3.132.0.35"];

    // Key identifiers, CRL distribution points, certificate policies and Authority Information Access. As in Go, they
    // are ignored even if they are critical.
    private static readonly string[] Ignored =
    [
        "2.5.29.14",
        "2.5.29.35",
        "2.5.29.31",
        "2.5.29.32",
        "1.3.6.1.5.5.7.1.1",
    ];

    private readonly byte[] _encoded;
    private readonly int _version;

    // Null without the extension Basic Constraints.
    private bool? _isCA;
    private X509KeyUsageFlags _keyUsages;
    private string?[] _purposes = [];

    /// <exception cref="CryptographicException">
    /// The certificate is malformed, or its key is on a curve that is not supported.
    /// </exception>
    public ChainCertificate(X509Certificate2 certificate)
    {
        _encoded = certificate.RawData;
        _version = certificate.Version;
        Subject = certificate.SubjectName;
        Issuer = certificate.IssuerName;
        NotBefore = certificate.NotBefore.ToUniversalTime();
        NotAfter = certificate.NotAfter.ToUniversalTime();
        Key = certificate.PublicKey;
        try
        {
            Signature = new CertificateSignature(certificate);
            CheckCurve(Key);
        }
        catch (AsnContentException malformed)
        {
            throw new CryptographicException($"malformed certificate: {malformed.Message}", malformed);
        }

        var seen = new HashSet<string?>();
        foreach (var extension in _version == 3 ? certificate.Extensions : [])
        {
            if (!seen.Add(extension.Oid?.Value))
            {
                throw new CryptographicException("certificate contains duplicate extensions");
            }

            HasUnknownCriticalExtension |= !TryApply(extension) && extension.Critical;
        }
    }

    public X500DistinguishedName Subject { get; }

    public X500DistinguishedName Issuer { get; }

    public DateTimeOffset NotBefore { get; }

    public DateTimeOffset NotAfter { get; }

    public string Pem => PemEncoding.WriteString("CERTIFICATE", _encoded) + "\n";

    public PublicKey Key { get; }

    public CertificateSignature Signature { get; }

    /// <summary>The value of the extension Subject Alternative Name; empty without it.</summary>
    public ReadOnlyMemory<byte> AlternativeNames { get; private set; }

    /// <summary>The decoded subject alternative names.</summary>
    public IReadOnlyList<GeneralName> Names { get; private set; } = [];

    /// <summary>Null if it may issue certificates for all names.</summary>
    public NameConstraints? NameConstraints { get; private set; }

    public bool HasUnknownCriticalExtension { get; }

    /// <summary>
    /// The maximum number of intermediates between this certificate and the leaf certificate. Null means unlimited.
    /// </summary>
    public int? PathLengthMax { get; private set; }

    /// <summary>
    /// Whether it is the same certificate, byte for byte. <c>X509Certificate.Equals</c> compares only issuer and serial
    /// number.
    /// </summary>
    public bool IsSameAs(ChainCertificate other) => _encoded.AsSpan().SequenceEqual(other._encoded);

    /// <summary>
    /// Whether it names another certificate's subject as its issuer, byte for byte. That proves nothing: anyone can
    /// write it.
    /// </summary>
    public bool NamesAsIssuer(ChainCertificate other) => Issuer.RawData.AsSpan().SequenceEqual(other.Subject.RawData);

    /// <summary>
    /// Whether both are for the same subject, names and key, like a certificate and its cross-signed form.
    /// </summary>
    public bool HasSameSubject(ChainCertificate other) =>
        Subject.RawData.AsSpan().SequenceEqual(other.Subject.RawData)
        && Key.EncodedKeyValue.RawData.AsSpan().SequenceEqual(other.Key.EncodedKeyValue.RawData)
        && AlternativeNames.Span.SequenceEqual(other.AlternativeNames.Span);

    /// <summary>
    /// Whether the key may sign certificates. A certificate before version 3 has no Basic Constraints, and may sign
    /// only if it is configured as a trusted CA.
    /// </summary>
    public bool MaySign(bool isConfigured) =>
        (_isCA ?? (isConfigured && _version < 3))
        && (_keyUsages == X509KeyUsageFlags.None || _keyUsages.HasFlag(X509KeyUsageFlags.KeyCertSign));

    /// <summary>Whether its extended key usages permit a purpose; without any they permit all.</summary>
    public bool Permits(Oid purpose) =>
        _purposes.Length == 0 || _purposes.Contains(AnyPurpose) || _purposes.Contains(purpose.Value);

    /// <exception cref="CryptographicException">It is an ECDSA key on a curve that Go does not know.</exception>
    /// <exception cref="AsnContentException">Its curve has no name.</exception>
    public static void CheckCurve(PublicKey key)
    {
        if (
            key.Oid.Value == EllipticCurveKey
            && !Curves.Contains(
                AsnDecoder.ReadObjectIdentifier(key.EncodedParameters?.RawData, AsnEncodingRules.DER, out _)
            )
        )
        {
            throw new CryptographicException("unsupported elliptic curve");
        }
    }

    /// <summary>Reads an extension. Returns false if the extension is not understood.</summary>
    private bool TryApply(X509Extension extension)
    {
        switch (extension)
        {
            case X509BasicConstraintsExtension { Oid.Value: "2.5.29.19" } basic:
                _isCA = basic.CertificateAuthority;
                PathLengthMax = basic.HasPathLengthConstraint ? basic.PathLengthConstraint : null;
                return true;
            case X509KeyUsageExtension usage:
                _keyUsages = usage.KeyUsages;
                return true;
            case X509EnhancedKeyUsageExtension usage:
                _purposes = [.. usage.EnhancedKeyUsages.Cast<Oid>().Select(static purpose => purpose.Value)];
                return true;
            case { Oid.Value: "2.5.29.17" }:
                AlternativeNames = extension.RawData;
                Names = GeneralName.Decode(extension.RawData);
                return Names.Count > 0;
            case { Oid.Value: "2.5.29.30" }:
                NameConstraints = NameConstraints.Decode(extension.RawData);
                return !NameConstraints.HasUnknownKinds;
            default:
                return Ignored.Contains(extension.Oid?.Value);
        }
    }
}
