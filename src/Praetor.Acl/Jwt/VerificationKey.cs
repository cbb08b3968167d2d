using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.IdentityModel.Tokens;

namespace Praetor.Acl.Jwt;

/// <summary>
/// A public RSA or ECDSA key that verifies tokens (RFC 7518, section 3) with Microsoft.IdentityModel. The library gets
/// the key, the signed bytes and the signature, and never parses a token: no header can give it a key or an address.
/// </summary>
/// <param name="key">Logins in progress share it, so the finalizer releases its native handle.</param>
/// <param name="id">Empty if the key has no name.</param>
/// <param name="algorithm">The only algorithm that the key is for; empty if its source does not say.</param>
public sealed class VerificationKey(AsymmetricSecurityKey key, string id = "", string algorithm = "")
{
    // A token without a key ID is tried with each key. Providers publish fewer than ten, and a set above this limit is
    // rejected.
    private const int KeysMax = 256;

    /// <summary>The usable keys of a key set (RFC 7517, section 5).</summary>
    /// <exception cref="AuthMethodException">The value is not a key set, or has too many keys.</exception>
    public static List<VerificationKey> ParseKeySet(ForeignJson set) =>
        set["keys"].Value is IReadOnlyList<object?> { Count: <= KeysMax }
            ? [.. set["keys"].Items.Select(FromJwk).OfType<VerificationKey>()]
            : throw new AuthMethodException($"the response is not a set of at most {KeysMax} keys");

    /// <summary>The key in the PEM text of a public key or a certificate; null if there is none.</summary>
    public static VerificationKey? FromPem(string pem)
    {
        if (!PemEncoding.TryFind(pem, out var fields))
        {
            return null;
        }

        try
        {
            var bytes = Convert.FromBase64String(pem[fields.Base64Data]);
            using var certificate =
                pem[fields.Label] == "CERTIFICATE" ? X509CertificateLoader.LoadCertificate(bytes) : null;
            var found = certificate?.PublicKey ?? PublicKey.CreateFromSubjectPublicKeyInfo(bytes, out _);
            return found.GetRSAPublicKey() is { } rsa ? new(new RsaSecurityKey(rsa))
                : found.GetECDsaPublicKey() is { } elliptic ? new(new ECDsaSecurityKey(elliptic))
                : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    /// <summary>
    /// Parses a JSON Web Key (RFC 7517). Returns null if the key is malformed, or has an unsupported type or use.
    /// </summary>
    public static VerificationKey? FromJwk(ForeignJson jwk)
    {
        // Only the public numbers are passed on: the library would also take a secret from `k`, and prefer a
        // certificate in `x5c`.
        var numbers = new JsonWebKey
        {
            Kty = jwk["kty"].Text,
            N = ReadNumber(jwk["n"]),
            E = ReadNumber(jwk["e"]),
            Crv = jwk["crv"].Text is "P-256" or "P-384" or "P-521" ? jwk["crv"].Text : null,
            X = ReadNumber(jwk["x"]),
            Y = ReadNumber(jwk["y"]),
        };
        return
            jwk["use"].Text is "" or "sig"
            && JsonWebKeyConverter.TryConvertToSecurityKey(numbers, out var converted)
            && converted is AsymmetricSecurityKey usable
            ? new VerificationKey(usable, jwk["kid"].Text, jwk["alg"].Text)
            : null;
    }

    public bool HasSigned(SignedToken token)
    {
        if (
            !Fits(token.Algorithm)
            || Differ(id, token.KeyId)
            || Differ(algorithm, token.Algorithm)
            || token.Signature.Length == 0
        )
        {
            return false;
        }

        try
        {
            // CryptoProviderFactory is avoided, because its process-wide cache would keep withdrawn keys.
            using var verifier = new AsymmetricSignatureProvider(key, token.Algorithm);
            return verifier.Verify(token.SignedBytes, token.Signature);
        }
        catch (CryptographicException)
        {
            // The provider has published an invalid key. Its other keys are still tried.
            return false;
        }
    }

    /// <summary>
    /// Normalizes a base64url number to the form that both the library and Go accept. Null if it is malformed.
    /// </summary>
    private static string? ReadNumber(ForeignJson member)
    {
        try
        {
            return Base64UrlEncoder.Encode(SignedToken.DecodeBase64Url(member.Text.TrimEnd('=')));
        }
        catch (AuthMethodException)
        {
            // RFC 7517, section 5: the other keys of the set stay usable.
            return null;
        }
    }

    private static bool Differ(string ofKey, string ofToken) =>
        ofKey.Length > 0 && ofToken.Length > 0 && ofKey != ofToken;

    /// <summary>
    /// The library would also accept the names of XML signatures, and any curve for any ECDSA algorithm.
    /// </summary>
    private bool Fits(string ofToken) =>
        key is RsaSecurityKey
            ? ofToken is "RS256" or "RS384" or "RS512" or "PS256" or "PS384" or "PS512"
            : (ofToken, key.KeySize) is ("ES256", 256) or ("ES384", 384) or ("ES512", 521);
}
