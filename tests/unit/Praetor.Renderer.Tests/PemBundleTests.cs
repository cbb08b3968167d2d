using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Renderer.Vault;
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

    /// <summary>Bug: a lone certificate of an authority was taken for the leaf.</summary>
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

    private static string Certificate(string name, bool isCA)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(isCA, false, 0, critical: true));
        using var certificate = request.CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddDays(1));
        return certificate.ExportCertificatePem() + "\n";
    }
}
