using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Praetor.TestKit.Login;

/// <summary>Signs JWTs with a new key of an algorithm.</summary>
public sealed class TokenSigner(string algorithm = "ES256") : IDisposable
{
    private readonly AsymmetricAlgorithm _key = algorithm switch
    {
        "ES256" => ECDsa.Create(ECCurve.NamedCurves.nistP256),
        "ES384" => ECDsa.Create(ECCurve.NamedCurves.nistP384),
        "ES512" => ECDsa.Create(ECCurve.NamedCurves.nistP521),
        _ => RSA.Create(2048),
    };

    public string Pem => _key.ExportSubjectPublicKeyInfoPem();

    public object Jwk(string use = "sig")
    {
        if (_key is RSA rsa)
        {
            var numbers = rsa.ExportParameters(false);
            return new
            {
                kty = "RSA",
                use,
                n = Encode(numbers.Modulus),
                e = Encode(numbers.Exponent),
            };
        }

        var point = ((ECDsa)_key).ExportParameters(false).Q;
        return new
        {
            kty = "EC",
            use,
            crv = $"P-{_key.KeySize}",
            x = Encode(point.X),
            y = Encode(point.Y),
        };
    }

    public string Sign(object claims, object? header = null)
    {
        var hash = new HashAlgorithmName($"SHA{algorithm[2..]}");
        var padding = algorithm[0] == 'P' ? RSASignaturePadding.Pss : RSASignaturePadding.Pkcs1;
        return Token(
            header ?? new { alg = algorithm },
            claims,
            bytes => _key is RSA rsa ? rsa.SignData(bytes, hash, padding) : ((ECDsa)_key).SignData(bytes, hash)
        );
    }

    /// <summary>A token with any signature.</summary>
    public static string Token(object header, object claims, Func<byte[], byte[]> sign)
    {
        var signed =
            $"{Encode(JsonSerializer.SerializeToUtf8Bytes(header))}.{Encode(JsonSerializer.SerializeToUtf8Bytes(claims))}";
        return $"{signed}.{Encode(sign(Encoding.ASCII.GetBytes(signed)))}";
    }

    public void Dispose() => _key.Dispose();

    private static string Encode(byte[]? bytes) => Base64Url.EncodeToString(bytes);
}
