using System.Formats.Asn1;
using System.Numerics;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Org.BouncyCastle.Math.EC.Rfc8032;
using Praetor.Foundation.Ids;

namespace Praetor.Templates.Library.Sprig;

/// <summary>
/// A private key that signs certificates, with its PEM in the form that Sprig writes for its algorithm.
/// </summary>
internal sealed class PrivateKey(string pem, X509SignatureGenerator signer, AsymmetricAlgorithm? owned) : IDisposable
{
    private const string Pkcs8Label = "PRIVATE KEY";

    // The bytes before the seed of an Ed25519 key in PKCS #8 (RFC 8410, section 7). Bytes 5 to 11 are the algorithm
    // identifier.
    private static readonly byte[] Ed25519Prefix = Convert.FromHexString("302e020100300506032b657004220420");

    public string Pem => pem + "\n";

    public X509SignatureGenerator Signer => signer;

    /// <summary>
    /// Generates a key and returns its PEM. Only Ed25519 keys use <paramref name="entropy"/>, because .NET generates
    /// the other keys and always uses the system's entropy.
    /// </summary>
    public static string Generate(string type, IEntropy entropy)
    {
        if (type == "dsa")
        {
            return GenerateDsa();
        }

        using var key = type switch
        {
            "" or "rsa" => From(RSA.Create(4096)),
            "ecdsa" => From(ECDsa.Create(ECCurve.NamedCurves.nistP256)),
            "ed25519" => FromEd25519(entropy.NextBytes(Ed25519.SecretKeySize)),
            _ => null,
        };
        return key?.Pem ?? $"Unknown type {type}";
    }

    public static PrivateKey From(RSA key) =>
        new(key.ExportRSAPrivateKeyPem(), X509SignatureGenerator.CreateForRSA(key, RSASignaturePadding.Pkcs1), key);

    /// <exception cref="TemplateException">The text holds no RSA, ECDSA or Ed25519 key.</exception>
    public static PrivateKey Read(string text)
    {
        if (!PemEncoding.TryFind(text, out var fields))
        {
            throw new TemplateException("parsing private key: no PEM data in input");
        }

        var (block, bytes) = (text[fields.Location], Convert.FromBase64String(text[fields.Base64Data]));
        if (bytes.Length == Ed25519Prefix.Length + Ed25519.SecretKeySize && bytes.AsSpan().StartsWith(Ed25519Prefix))
        {
            return FromEd25519(bytes[Ed25519Prefix.Length..]);
        }

        if (Imported(RSA.Create(), block) is { } rsa)
        {
            return From(rsa);
        }

        if (Imported(ECDsa.Create(), block) is { } curve)
        {
            return From(curve);
        }

        throw new TemplateException("parsing private key: it is no RSA, ECDSA or Ed25519 key");
    }

    public void Dispose() => owned?.Dispose();

    private static PrivateKey From(ECDsa key) =>
        new(key.ExportECPrivateKeyPem(), X509SignatureGenerator.CreateForECDsa(key), key);

    private static PrivateKey FromEd25519(byte[] seed) =>
        new(PemEncoding.WriteString(Pkcs8Label, [.. Ed25519Prefix, .. seed]), new Ed25519Signer(seed), null);

    private static T? Imported<T>(T key, string block)
        where T : AsymmetricAlgorithm
    {
        try
        {
            key.ImportFromPem(block);

            // The import also accepts a public key, for which this export throws.
            CryptographicOperations.ZeroMemory(key.ExportPkcs8PrivateKey());
            return key;
        }
        catch (Exception failure) when (failure is CryptographicException or ArgumentException)
        {
            // The caller tries the next algorithm.
            key.Dispose();
            return null;
        }
    }

    /// <summary>Generates a DSA key in OpenSSL's traditional format, which .NET cannot export.</summary>
    private static string GenerateDsa()
    {
#pragma warning disable CA5384 // The template asks for this algorithm by name.
        using var key = DSA.Create(2048);
#pragma warning restore CA5384
        var numbers = key.ExportParameters(includePrivateParameters: true);
        var writer = new AsnWriter(AsnEncodingRules.DER);
        using (writer.PushSequence())
        {
            foreach (
                var number in (byte[]?[])
                    [
                        [],
                        numbers.P,
                        numbers.Q,
                        numbers.G,
                        numbers.Y,
                        numbers.X,
                    ]
            )
            {
                writer.WriteInteger(new BigInteger(number, isUnsigned: true, isBigEndian: true));
            }
        }

        return PemEncoding.WriteString("DSA " + Pkcs8Label, writer.Encode()) + "\n";
    }

    /// <summary>.NET has no Ed25519, so Bouncy Castle signs.</summary>
    private sealed class Ed25519Signer(byte[] seed) : X509SignatureGenerator
    {
        public override byte[] GetSignatureAlgorithmIdentifier(HashAlgorithmName hashAlgorithm) => Ed25519Prefix[5..12];

        public override byte[] SignData(byte[] data, HashAlgorithmName hashAlgorithm)
        {
            var signature = new byte[Ed25519.SignatureSize];
            Ed25519.Sign(seed, 0, data, 0, data.Length, signature, 0);
            return signature;
        }

        protected override PublicKey BuildPublicKey()
        {
            var point = new byte[Ed25519.PublicKeySize];
            Ed25519.GeneratePublicKey(seed, 0, point, 0);
            return new PublicKey(new Oid("1.3.101.112"), null, new AsnEncodedData(point));
        }
    }
}
