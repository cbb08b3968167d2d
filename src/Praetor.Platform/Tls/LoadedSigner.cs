using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Issuing;
using Praetor.Foundation.Signing;

namespace Praetor.Platform.Tls;

/// <summary>
/// A CA's key with the fields of its certificate that each signature needs. The garbage collector releases the key's handle,
/// because another thread may still be signing when the key is replaced. Thread-safe.
/// </summary>
internal sealed class LoadedSigner
{
    private readonly X500DistinguishedName? _name;

    // Guards _key: .NET does not promise that one key object can sign on two threads.
    private readonly Lock _gate = new();
    private readonly SigningKey _key;

    /// <param name="privateKey">The key in PEM.</param>
    /// <param name="certificate">The certificate in PEM; null for a key that signs its own certificate.</param>
    public LoadedSigner(string privateKey, string? certificate)
    {
        _key = SigningKey.FromPem(privateKey);
        Digest = _key.Digest;
        Certificate = certificate;
        if (certificate is not null)
        {
            using var loaded = MeshCertificates.FromPem(certificate);
            _name = loaded.SubjectName;
            KeyId = MeshCertificates.GetKeyId(loaded);
        }
    }

    public string? Certificate { get; }

    /// <summary>Null without a certificate.</summary>
    public byte[]? KeyId { get; }

    /// <inheritdoc cref="SigningKey.Digest"/>
    public HashAlgorithmName Digest { get; }

    public X509Certificate2 Sign(CertificateRequest request, CertificateTerms terms, byte[] serial)
    {
        lock (_gate)
        {
            // The overload that takes the issuer's certificate would reject a key of another type, and a leaf certificate
            // that outlives its issuer.
            return request.Create(
                _name ?? request.SubjectName,
                _key.Generator,
                terms.NotBefore,
                terms.NotAfter,
                serial
            );
        }
    }
}
