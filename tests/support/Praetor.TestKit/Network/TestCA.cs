using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Praetor.TestKit.Network;

/// <summary>A certificate authority in memory.</summary>
public sealed class TestCA : IDisposable
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UtcNow;

    private readonly X509Certificate2 _certificate;

    private TestCA(X509Certificate2 certificate) => _certificate = certificate;

    public string Pem => _certificate.ExportCertificatePem();

    /// <summary>When the certificates that it issues from now on are valid.</summary>
    public (DateTimeOffset From, DateTimeOffset To) Validity { get; set; } = (Before(), After());

    /// <summary>One that signs itself.</summary>
    public static TestCA Root(string name = "CN=root")
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(name, key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, critical: true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        return new TestCA(request.CreateSelfSigned(Before(), After()));
    }

    /// <summary>One that this one vouches for.</summary>
    public TestCA Intermediate(string name = "CN=intermediate")
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(name, key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, critical: true));
        using var signed = request.Create(_certificate, Validity.From, Validity.To, RandomNumberGenerator.GetBytes(8));
        return new TestCA(signed.CopyWithPrivateKey(key));
    }

    /// <summary>A certificate for a DNS name or a SPIFFE ID with an ECDSA key, and the key, both in PEM form.</summary>
    public (string Certificate, string Key) Issue(string name, params X509Extension[] extensions)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=x", key, HashAlgorithmName.SHA256);
        Array.ForEach(extensions, request.CertificateExtensions.Add);
        return (Sign(request, name), key.ExportECPrivateKeyPem());
    }

    /// <summary>The same with the serial number of another CA's own certificate.</summary>
    public (string Certificate, string Key) IssueWithSameSerial(TestCA other, string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=x", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(
            X509AuthorityKeyIdentifierExtension.CreateFromCertificate(_certificate, true, false)
        );
        return (Sign(request, name, other._certificate.SerialNumberBytes.ToArray()), key.ExportECPrivateKeyPem());
    }

    /// <summary>The same with an RSA key.</summary>
    public (string Certificate, string Key) IssueRsa(string name)
    {
        using var key = RSA.Create(2048);
        var request = new CertificateRequest("CN=x", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        return (Sign(request, name), key.ExportRSAPrivateKeyPem());
    }

    public void Dispose() => _certificate.Dispose();

    private string Sign(CertificateRequest request, string name, byte[]? serial = null)
    {
        var names = new SubjectAlternativeNameBuilder();
        if (name.StartsWith("spiffe://", StringComparison.Ordinal))
        {
            // A space separates several SPIFFE IDs.
            Array.ForEach(name.Split(' '), uri => names.AddUri(new Uri(uri)));
        }
        else
        {
            names.AddDnsName(name);
        }

        request.CertificateExtensions.Add(names.Build());
        using var issuer = _certificate.GetECDsaPrivateKey()!; // All CAs here have one.
        using var signed = request.Create(
            _certificate.SubjectName,
            X509SignatureGenerator.CreateForECDsa(issuer),
            Validity.From,
            Validity.To,
            serial ?? RandomNumberGenerator.GetBytes(8)
        );
        return signed.ExportCertificatePem();
    }

    private static DateTimeOffset Before() => Start.AddDays(-1000);

    private static DateTimeOffset After() => Start.AddDays(1000);
}
