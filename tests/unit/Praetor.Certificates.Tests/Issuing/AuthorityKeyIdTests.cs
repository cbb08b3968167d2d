using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Issuing;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Certificates.Tests.Issuing;

public sealed class AuthorityKeyIdTests
{
    private static readonly byte[] KeyId = [1, 2, 3];
    private static readonly byte[] Serial = [7];
    private static readonly X500DistinguishedName Name = new("CN=a");

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Key_ID_is_found_among_the_other_extensions(bool isCritical)
    {
        var extension = X509AuthorityKeyIdentifierExtension.Create(KeyId, Name, Serial);
        extension.Critical = isCritical;

        Assert.Equal(KeyId, Read(Issue([.. MeshCertificates.ForLeaf(), extension])));
    }

    [Fact]
    public void Certificate_without_a_key_ID_has_an_empty_one()
    {
        Assert.Empty(Read(Issue([])));
        Assert.Empty(Read(Issue([.. MeshCertificates.ForLeaf()])));
        Assert.Empty(
            Read(Issue([X509AuthorityKeyIdentifierExtension.CreateFromIssuerNameAndSerialNumber(Name, Serial)]))
        );
    }

    [Fact]
    [FuzzTarget(typeof(MeshCertificates))]
    public void Malformed_certificate_causes_only_the_expected_exception() =>
        DecoderFuzz.Run<CryptographicException>(
            [Issue([.. MeshCertificates.ForLeaf(), X509AuthorityKeyIdentifierExtension.Create(KeyId, Name, Serial)])],
            static bytes => Read(bytes)
        );

    private static byte[] Read(ReadOnlySpan<byte> certificate) =>
        MeshCertificates.ReadAuthorityKeyId(PemEncoding.WriteString("CERTIFICATE", certificate)).ToArray();

    private static byte[] Issue(List<X509Extension> extensions)
    {
        using var key = SigningKey.Create("ec", 256);
        var request = new CertificateRequest(Name, key.Public, key.Digest);
        extensions.ForEach(request.CertificateExtensions.Add);
        var start = DateTimeOffset.UnixEpoch;
        using var certificate = request.Create(Name, key.Generator, start, start.AddDays(1), [1]);
        return certificate.RawData;
    }
}
