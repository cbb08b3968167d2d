using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Renderer.Vault;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Renderer.Tests;

public sealed class PemBundleTests
{
    private static readonly string Leaf = Certificate("a.test", isCA: false);
    private static readonly string CA = Certificate("a.test", isCA: true);

    /// <summary>
    /// Bug: a block without white space before it was not found, so each restart issued a certificate.
    /// </summary>
    [Theory]
    [InlineData("CERT=\"", "\n", "\"")]
    [InlineData("cert: |\n  ", "\n  ", "")]
    [InlineData("", "\r\n", "")]
    [InlineData("{\"cert\":\"", "\\n", "\"}")]
    public void Certificate_is_found_inside_other_text(string before, string lineEnd, string after)
    {
        var text = before + Leaf.TrimEnd().Replace("\n", lineEnd, StringComparison.Ordinal) + after;

        Assert.Equal(Leaf, Assert.Single(PemBundle.Parse(text).Certificates).Pem);
    }

    [Fact]
    public void Leaf_comes_first_and_each_certificate_once() =>
        Assert.Equal([Leaf, CA], PemBundle.Parse(CA + Leaf + CA + Leaf).Certificates.Select(static it => it.Pem));

    /// <summary>Bug: a lone certificate of a CA was taken for the leaf.</summary>
    [Fact]
    public void Bundle_is_reusable_only_if_it_has_exactly_one_leaf_certificate_with_the_requested_name()
    {
        Assert.True(PemBundle.Parse(CA + Leaf).IsIssuedTo("A.test"));
        Assert.True(PemBundle.Parse(Leaf).IsIssuedTo(commonName: null));
        Assert.False(PemBundle.Parse(Leaf).IsIssuedTo("b.test"));
        Assert.False(PemBundle.Parse(CA).IsIssuedTo("a.test"));
        Assert.False(PemBundle.Parse(Leaf + Certificate("b.test", isCA: false)).IsIssuedTo("a.test"));
        Assert.False(PemBundle.Parse(Leaf + PemEncoding.WriteString("CERTIFICATE", [1, 2, 3])).IsIssuedTo("a.test"));
    }

    [Fact]
    [FuzzTarget(typeof(PemBundle))]
    public void Parser_survives_damaged_PEM_files() =>
        DecoderFuzz.RunTexts(
            [
                """
                -----BEGIN CERTIFICATE-----
                MIIBdzCCAR2gAwIBAgIUZMR561lO8PUxrhT22GsKs4dJXtYwCgYIKoZIzj0EAwIw
                ETEPMA0GA1UEAwwGYS50ZXN0MB4XDTI3MDEwMTE5MDEwNVoXDTI3MDEzMTE5MDEw
                NVowETEPMA0GA1UEAwwGYS50ZXN0MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE
                /0c9fqvPGTisVxQDQNLop7QOGAE9/UJhKTX6sFHUuLOqr7/JCg2pHZR/Y2kdkzde
                lXKgrFwJ4azuPEcltkiWf6NTMFEwHQYDVR0OBBYEFPuwrKj/yJN74EhqTU1KJWu1
                0HKWMB8GA1UdIwQYMBaAFPuwrKj/yJN74EhqTU1KJWu10HKWMA8GA1UdEwEB/wQF
                MAMBAf8wCgYIKoZIzj0EAwIDSAAwRQIhAJwOULhDLKsP9xudVAUDxycHTjkA8k+9
                p2sVXWuLg1RPAiAA6ayH0NKQYm5qdstGmzHL9jp/IZHPWEwqrw3d1EKMnQ==
                -----END CERTIFICATE-----
                """,
            ],
            static text => PemBundle.Parse(text).Certificates.Count > 0
        );

    private static string Certificate(string name, bool isCA)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(isCA, false, 0, critical: true));
        using var certificate = request.CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddDays(1));
        return certificate.ExportCertificatePem() + "\n";
    }
}
