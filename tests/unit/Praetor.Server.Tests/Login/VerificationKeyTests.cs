using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Praetor.Acl.Jwt;
using Praetor.TestKit.Login;
using Xunit;
using static Praetor.Server.Tests.Login.ValidatorWorld;

namespace Praetor.Server.Tests.Login;

/// <summary>What Microsoft.IdentityModel would accept, or throw at, if it were asked.</summary>
public sealed class VerificationKeyTests
{
    private static readonly object Claims = new { iat = 1 };

    [Theory]
    [InlineData("ES384", "SHA384", true)]
    [InlineData("ES256", "SHA256", false)]
    [InlineData("ES512", "SHA512", false)]
    [InlineData("RS384", "SHA384", false)]
    public void A_curve_verifies_only_its_own_algorithm(string alg, string hash, bool isSigned)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP384);
        var token = TokenSigner.Token(new { alg }, Claims, bytes => key.SignData(bytes, new HashAlgorithmName(hash)));

        Assert.Equal(
            isSigned,
            VerificationKey.FromPem(key.ExportSubjectPublicKeyInfoPem())?.HasSigned(SignedToken.Parse(token))
        );
    }

    [Theory]
    [InlineData("RS256", true)]
    [InlineData("PS256", false)]
    [InlineData("ES256", false)]
    [InlineData("RSA-OAEP", false)]
    [InlineData("http://www.w3.org/2001/04/xmldsig-more#rsa-sha256", false)]
    public void RSA_signature_verifies_only_if_the_alg_header_matches(string alg, bool isSigned)
    {
        using var signer = new TokenSigner("RS256");

        Assert.Equal(isSigned, ParseKey(signer.Jwk())?.HasSigned(SignedToken.Parse(signer.Sign(Claims, new { alg }))));
    }

    [Fact]
    public void Certificate_in_a_published_key_does_not_replace_the_key_parameters()
    {
        using var signer = new TokenSigner("RS256");
        using var other = RSA.Create(2048);
        using var certificate = new CertificateRequest(
            "CN=other",
            other,
            HashAlgorithmName.SHA256,
            RSASignaturePadding.Pkcs1
        ).CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(100));

        var key = ParseKey(With(signer.Jwk(), $"'x5c':['{Convert.ToBase64String(certificate.RawData)}']"));

        Assert.True(key?.HasSigned(SignedToken.Parse(signer.Sign(Claims))));
    }

    [Theory]
    [InlineData("'crv':'P-512'")]
    [InlineData("'crv':'P-256'")]
    [InlineData("'x':'AQAB'")]
    [InlineData("'y':7")]
    [InlineData("'kty':'AKP','alg':'ML-DSA-44'")]
    [InlineData("'kty':'oct','k':'AQAB'")]
    public void A_published_key_that_is_no_point_of_a_known_curve_is_skipped(string fault)
    {
        using var signer = new TokenSigner("ES512");

        Assert.NotNull(ParseKey(signer.Jwk()));
        Assert.Null(ParseKey(With(signer.Jwk(), fault)));
    }

    private static VerificationKey? ParseKey(object jwk) =>
        VerificationKey.FromJwk(ForeignJson.Read(JsonSerializer.SerializeToUtf8Bytes(jwk)));
}
