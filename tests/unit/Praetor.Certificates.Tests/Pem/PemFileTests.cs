using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Pem;
using Praetor.Certificates.Trust;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Certificates.Tests.Pem;

/// <summary>The files that Go reads can be read.</summary>
public sealed class PemFileTests : IDisposable
{
    private readonly TestCA _root = TestCA.Root();
    private readonly string _directory = Directory.CreateTempSubdirectory("praetor-pem-").FullName;

    [Theory]
    [InlineData("PRIVATE KEY")]
    [InlineData("EC PRIVATE KEY")]
    [InlineData("RSA PRIVATE KEY")]
    [InlineData("ECDSA PRIVATE KEY")]
    public void Key_is_read_in_each_form_whatever_its_label_says(string label)
    {
        using var curve = ECDsa.Create();
        using var rsa = RSA.Create();
        var (withCurve, withRsa) = (_root.Issue("a"), _root.IssueRsa("a"));
        curve.ImportFromPem(withCurve.Key);
        rsa.ImportFromPem(withRsa.Key);

        foreach (
            var (certificate, key) in new[]
            {
                (withCurve.Certificate, curve.ExportECPrivateKey()),
                (withCurve.Certificate, curve.ExportPkcs8PrivateKey()),
                (withRsa.Certificate, rsa.ExportRSAPrivateKey()),
                (withRsa.Certificate, rsa.ExportPkcs8PrivateKey()),
            }
        )
        {
            using var pair = KeyPair.FromPem(certificate, $"{certificate}\n{PemEncoding.WriteString(label, key)}");
            Assert.True(pair.HasPrivateKey);
        }
    }

    [Fact]
    public void Key_of_another_certificate_is_rejected()
    {
        var certificate = _root.Issue("a").Certificate;

        Assert.ThrowsAny<CryptographicException>(() => KeyPair.FromPem(certificate, _root.Issue("a").Key));
        Assert.ThrowsAny<CryptographicException>(() => KeyPair.FromPem(certificate, _root.IssueRsa("a").Key));
    }

    [Fact]
    public void Damaged_certificate_in_a_bundle_is_skipped_and_reported()
    {
        var skipped = new List<string>();
        using var leaf = X509Certificate2.CreateFromPem(_root.Issue("a").Certificate);

        var trust = CAFiles.LoadTrust(
            ["ca.pem"],
            _ => $"{PemEncoding.WriteString("CERTIFICATE", [1, 2, 3])}\n{_root.Pem}",
            skipped.Add
        );

        Assert.Null(trust.Validate(leaf, [], CertificatePurpose.Server, "a", DateTimeOffset.UtcNow));
        Assert.StartsWith("ca.pem: certificate 1: ", Assert.Single(skipped), StringComparison.Ordinal);
    }

    [Fact]
    public void CA_path_is_a_file_or_a_directory_tree_without_following_directory_links()
    {
        var below = Path.Combine(Directory.CreateDirectory(Path.Combine(_directory, "..2026")).FullName, "ca.pem");
        File.WriteAllText(below, _root.Pem);
        Directory.CreateSymbolicLink(Path.Combine(_directory, "..data"), _directory);
        var link = File.CreateSymbolicLink(Path.Combine(_directory, "ca.pem"), below).FullName;

        Assert.Equal([below, link], CAFiles.Under(_directory));
        Assert.Equal([below], CAFiles.Under(below));
    }

    public void Dispose()
    {
        _root.Dispose();
        Directory.Delete(_directory, recursive: true);
    }
}
