using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Org.BouncyCastle.Math.EC.Rfc8032;

namespace Praetor.Certificates.Chains;

/// <summary>
/// A certificate's signature (RFC 5280, section 4.1.1). ECDSA and RSA with SHA-2, and Ed25519, are supported. A
/// signature with any other algorithm, such as SHA-1, never verifies.
/// </summary>
internal sealed class CertificateSignature
{
    private const string Ed25519Oid = "1.3.101.112";
    private const string RsaPssOid = "1.2.840.113549.1.1.10";
    private const string Mgf1Oid = "1.2.840.113549.1.1.8";

    // RFC 5758, section 3.2, and RFC 4055, sections 2.1 and 5.
    private static readonly Digest[] Digests =
    [
        new(HashAlgorithmName.SHA256, 32, "2.16.840.1.101.3.4.2.1", "1.2.840.10045.4.3.2", "1.2.840.113549.1.1.11"),
        new(HashAlgorithmName.SHA384, 48, "2.16.840.1.101.3.4.2.2", "1.2.840.10045.4.3.3", "1.2.840.113549.1.1.12"),
        new(HashAlgorithmName.SHA512, 64, "2.16.840.1.101.3.4.2.3", "1.2.840.10045.4.3.4", "1.2.840.113549.1.1.13"),
    ];

    private readonly ReadOnlyMemory<byte> _signed;
    private readonly byte[] _value;
    private readonly string _algorithm;
    private readonly Digest? _digest;

    /// <exception cref="AsnContentException">The certificate is malformed.</exception>
    public CertificateSignature(X509Certificate2 certificate)
    {
        var fields = new AsnReader(certificate.RawData, AsnEncodingRules.DER).ReadSequence();
        _signed = fields.ReadEncodedValue();
        if (!fields.PeekEncodedValue().Span.SequenceEqual(SignedAlgorithm(_signed).Span))
        {
            throw new AsnContentException("the certificate names two signature algorithms");
        }

        var identifier = fields.ReadSequence();
        _algorithm = identifier.ReadObjectIdentifier();
        _digest =
            _algorithm == RsaPssOid
                ? ReadPssDigest(identifier)
                : Array.Find(Digests, digest => _algorithm == digest.WithEcdsa || _algorithm == digest.WithRsa);
        _value = fields.ReadBitString(out _);
    }

    public bool IsSupported => _digest is not null || _algorithm == Ed25519Oid;

    /// <summary>Whether the owner of a key has made the signature.</summary>
    public bool IsMadeWith(PublicKey key)
    {
        try
        {
            return _digest is null ? _algorithm == Ed25519Oid && IsMadeWithEd25519(key)
                : _algorithm == _digest.WithEcdsa ? IsMadeWithEcdsa(key, _digest.Name)
                : IsMadeWithRsa(key, _digest.Name);
        }
        catch (CryptographicException)
        {
            // An unusable key fails the verification.
            return false;
        }
    }

    private bool IsMadeWithEcdsa(PublicKey key, HashAlgorithmName hash)
    {
        using var ecdsa = key.GetECDsaPublicKey();
        return ecdsa?.VerifyData(_signed.Span, _value, hash, DSASignatureFormat.Rfc3279DerSequence) ?? false;
    }

    private bool IsMadeWithRsa(PublicKey key, HashAlgorithmName hash)
    {
        using var rsa = key.GetRSAPublicKey();
        var padding = _algorithm == RsaPssOid ? RSASignaturePadding.Pss : RSASignaturePadding.Pkcs1;
        // As in Go, the exponent has at most 31 bits. With a large one, a peer's key would make each verification slow.
        return rsa?.ExportParameters(includePrivateParameters: false).Exponent is { Length: < 4 } or [< 0x80, _, _, _]
            && rsa.VerifyData(_signed.Span, _value, hash, padding);
    }

    private bool IsMadeWithEd25519(PublicKey key) =>
        key is { Oid.Value: Ed25519Oid, EncodedKeyValue.RawData: { Length: 32 } point }
        && _value.Length == Ed25519.SignatureSize
        && Ed25519.Verify(_value, 0, point, 0, _signed.ToArray(), 0, _signed.Length);

    /// <summary>
    /// Reads the algorithm in the signed part, where it follows the optional version and the serial number.
    /// </summary>
    private static ReadOnlyMemory<byte> SignedAlgorithm(ReadOnlyMemory<byte> signed)
    {
        var fields = new AsnReader(signed, AsnEncodingRules.DER).ReadSequence();
        if (fields.PeekTag().TagClass == TagClass.ContextSpecific)
        {
            fields.ReadEncodedValue();
        }

        fields.ReadIntegerBytes();
        return fields.ReadEncodedValue();
    }

    /// <summary>
    /// Reads the digest from RSASSA-PSS parameters (RFC 4055, section 3.1). Returns null unless the mask function uses
    /// the same digest and the salt has the digest's length.
    /// </summary>
    private static Digest? ReadPssDigest(AsnReader identifier)
    {
        var parameters = identifier.ReadSequence();
        AsnReader? Field(int number) =>
            parameters.HasData
            && parameters.PeekTag() is { TagClass: TagClass.ContextSpecific } tag
            && tag.TagValue == number
                ? parameters.ReadSequence(tag)
                : null;

        var hash = Field(0)?.ReadSequence().ReadObjectIdentifier();
        var mask = Field(1)?.ReadSequence();
        var salt = Field(2)?.ReadInteger();
        return
            mask?.ReadObjectIdentifier() == Mgf1Oid
            && mask.ReadSequence().ReadObjectIdentifier() == hash
            && (Field(3)?.ReadInteger() ?? 1) == 1
            ? Array.Find(Digests, digest => digest.Oid == hash && digest.Bytes == salt)
            : null;
    }

    private sealed record Digest(HashAlgorithmName Name, int Bytes, string Oid, string WithEcdsa, string WithRsa);
}
