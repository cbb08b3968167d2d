using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Pem;

namespace Praetor.Certificates.Issuing;

/// <summary>A private key that signs certificates and signing requests: ECDSA, or RSA with PKCS #1 v1.5.</summary>
public sealed class SigningKey : IDisposable
{
    private readonly AsymmetricAlgorithm _key;

    private SigningKey(AsymmetricAlgorithm key) => _key = key;

    public PublicKey Public => new(_key);

    /// <summary>Signs with this key, until the key is disposed.</summary>
    public X509SignatureGenerator Generator =>
        _key is ECDsa curve
            ? X509SignatureGenerator.CreateForECDsa(curve)
            : X509SignatureGenerator.CreateForRSA((RSA)_key, RSASignaturePadding.Pkcs1);

    /// <summary>The digest that is as strong as the key.</summary>
    public HashAlgorithmName Digest =>
        _key switch
        {
            ECDsa { KeySize: 384 } => HashAlgorithmName.SHA384,
            ECDsa { KeySize: 521 } => HashAlgorithmName.SHA512,
            _ => HashAlgorithmName.SHA256,
        };

    /// <summary>Generates a key of the type <c>ec</c> or <c>rsa</c>.</summary>
    /// <exception cref="CryptographicException">The key type or length is not supported.</exception>
    public static SigningKey Create(string type, int bits)
    {
        if (type == "rsa" && bits is 2048 or 4096)
        {
            return new SigningKey(RSA.Create(bits));
        }

        var curve = ECDsa.Create(
            (type, bits) switch
            {
                ("ec", 224) => ECCurve.CreateFromValue("1.3.132.0.33"),
                ("ec", 256) => ECCurve.NamedCurves.nistP256,
                ("ec", 384) => ECCurve.NamedCurves.nistP384,
                ("ec", 521) => ECCurve.NamedCurves.nistP521,
                _ => throw new CryptographicException($"unknown private key type or length: {type}, {bits} bits"),
            }
        );
        return new SigningKey(curve);
    }

    /// <summary>The first key of a PEM text, in SEC 1, PKCS #1 or PKCS #8.</summary>
    /// <exception cref="CryptographicException">There is none, or it is neither ECDSA nor RSA.</exception>
    public static SigningKey FromPem(string pem)
    {
        var key = PemBlocks.PrivateKey(pem) ?? throw new CryptographicException(PemBlocks.Missing);
        var labelled = PemEncoding.WriteString(KeyPair.DetectLabel(key), key);
        return Import(ECDsa.Create(), labelled)
            ?? Import(RSA.Create(), labelled)
            ?? throw new CryptographicException("the private key is neither ECDSA nor RSA");
    }

    /// <summary>The key as Go writes it: SEC 1 for ECDSA, and PKCS #1 for RSA.</summary>
    public string ToPem() =>
        (_key is ECDsa curve ? curve.ExportECPrivateKeyPem() : ((RSA)_key).ExportRSAPrivateKeyPem()) + "\n";

    public void Dispose() => _key.Dispose();

    private static SigningKey? Import(AsymmetricAlgorithm key, string pem)
    {
        try
        {
            key.ImportFromPem(pem);
            return new SigningKey(key);
        }
        catch (Exception other) when (other is ArgumentException or CryptographicException)
        {
            // A PKCS #8 label does not name the algorithm, so the caller tries the next algorithm.
            key.Dispose();
            return null;
        }
    }
}
