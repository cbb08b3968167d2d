using System.Formats.Asn1;
using System.Globalization;
using System.Numerics;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Chains;

namespace Praetor.Certificates.Issuing;

/// <summary>
/// The certificate authority (CA) that signs the certificates of a cluster's agents. Its private key is never in the
/// replicated state. The key is in a file that an operator keeps, or that <c>init</c> stores on each server.
/// </summary>
/// <param name="certificate">Its certificate with the private key.</param>
public sealed class AgentCA(X509Certificate2 certificate) : IDisposable
{
    private const int SerialBytes = 16;

    /// <summary>The CA certificate, with its private key.</summary>
    public X509Certificate2 Certificate => certificate;

    /// <summary>Creates a self-signed CA with a new P-256 key.</summary>
    public static AgentCA Create(CAOptions options, DateTimeOffset now)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var serial = NewSerial();
        var request = new CertificateRequest(BuildSubject(options, serial), key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(
                X509KeyUsageFlags.DigitalSignature | X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign,
                critical: true
            )
        );
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, critical: true));
        var identifier = CreateKeyIdentifier(request.PublicKey);
        request.CertificateExtensions.Add(identifier);
        request.CertificateExtensions.Add(
            X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(identifier)
        );
        if (options.PermittedNames.Count > 0)
        {
            request.CertificateExtensions.Add(PermittedNames(options.PermittedNames));
        }

        if (options.Uri is { } uri)
        {
            request.CertificateExtensions.Add(new AlternativeNames { Uris = [uri] }.ToExtension(isCritical: false));
        }

        var generator = X509SignatureGenerator.CreateForECDsa(key);
        using var signed = request.Create(request.SubjectName, generator, now, now.AddDays(options.Days), serial);
        return new AgentCA(signed.CopyWithPrivateKey(key));
    }

    /// <summary>Issues a certificate with a new key.</summary>
    /// <exception cref="CryptographicException">The CA's key is neither ECDSA nor RSA.</exception>
    public X509Certificate2 Issue(CertificateOptions options, DateTimeOffset now)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var subject = new X500DistinguishedNameBuilder();
        subject.AddCommonName(options.CommonName);
        var request = new CertificateRequest(subject.Build(), key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(
                X509KeyUsageFlags.DigitalSignature | X509KeyUsageFlags.KeyEncipherment,
                critical: true
            )
        );
        if (options.Purposes.Count > 0)
        {
            request.CertificateExtensions.Add(
                new X509EnhancedKeyUsageExtension([.. options.Purposes], critical: false)
            );
        }

        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(false, false, 0, critical: true));
        request.CertificateExtensions.Add(CreateKeyIdentifier(request.PublicKey));
        if (certificate.Extensions.OfType<X509SubjectKeyIdentifierExtension>().FirstOrDefault() is { } issuer)
        {
            request.CertificateExtensions.Add(
                X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(issuer)
            );
        }

        var alternatives = new SubjectAlternativeNameBuilder();
        foreach (var name in options.DnsNames)
        {
            alternatives.AddDnsName(name);
        }

        foreach (var address in options.Addresses)
        {
            alternatives.AddIpAddress(address);
        }

        request.CertificateExtensions.Add(alternatives.Build());
        // The overload that takes the issuer's certificate would reject a certificate that outlives its CA.
        using var signed = request.Create(
            certificate.SubjectName,
            Generator(),
            now,
            now.AddDays(options.Days),
            NewSerial()
        );
        return signed.CopyWithPrivateKey(key);
    }

    public void Dispose() => certificate.Dispose();

    private X509SignatureGenerator Generator()
    {
        if (certificate.GetECDsaPrivateKey() is { } curve)
        {
            return X509SignatureGenerator.CreateForECDsa(curve);
        }

        if (certificate.GetRSAPrivateKey() is { } rsa)
        {
            return X509SignatureGenerator.CreateForRSA(rsa, RSASignaturePadding.Pkcs1);
        }

        throw new CryptographicException("the key is neither ECDSA nor RSA");
    }

    private static X500DistinguishedName BuildSubject(CAOptions options, byte[] serial)
    {
        var product = options.HasConsulSubject ? "Consul" : "Praetor";
        var number = new BigInteger(serial, isUnsigned: true, isBigEndian: true).ToString(CultureInfo.InvariantCulture);
        var subject = new X500DistinguishedNameBuilder();
        // The builder encodes the attributes in reverse order.
        subject.AddCommonName(options.CommonName.Length > 0 ? options.CommonName : $"{product} Agent CA {number}");
        if (!options.HasConsulSubject)
        {
            subject.AddOrganizationName(product);
            return subject.Build();
        }

        subject.Add("2.5.4.17", "94105");
        subject.Add("2.5.4.9", "101 Second Street");
        subject.AddStateOrProvinceName("CA");
        subject.AddLocalityName("San Francisco");
        subject.AddOrganizationName("HashiCorp Inc.");
        subject.AddCountryOrRegion("US");
        return subject.Build();
    }

    private static byte[] NewSerial()
    {
        var serial = RandomNumberGenerator.GetBytes(SerialBytes);
        // A serial number must be positive, without a leading zero.
        serial[0] = (byte)((serial[0] & 0x7F) | 0x40);
        return serial;
    }

    private static X509SubjectKeyIdentifierExtension CreateKeyIdentifier(PublicKey key) =>
        new(key, X509SubjectKeyIdentifierHashAlgorithm.Sha256, critical: false);

    /// <summary>The extension of RFC 5280, section 4.2.1.10, which the framework can read but not write.</summary>
    private static X509Extension PermittedNames(IReadOnlyList<string> names)
    {
        var writer = new AsnWriter(AsnEncodingRules.DER);
        using (writer.PushSequence())
        using (writer.PushSequence(new Asn1Tag(TagClass.ContextSpecific, 0)))
        {
            foreach (var name in names)
            {
                using (writer.PushSequence())
                {
                    var tag = new Asn1Tag(TagClass.ContextSpecific, (int)NameKind.Dns);
                    writer.WriteCharacterString(UniversalTagNumber.IA5String, name, tag);
                }
            }
        }

        return new X509Extension("2.5.29.30", writer.Encode(), critical: true);
    }
}
