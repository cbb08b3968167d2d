using Praetor.Certificates.Trust;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Certificates.Tests.Trust;

public sealed class SystemCAFilesTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("praetor-trust-").FullName;

    [Theory]
    [InlineData("-----BEGIN CERTIFICATE-----\nAQID\n-----END CERTIFICATE-----")]
    [InlineData("-----BEGIN CERTIFICATE-----\nAQID")]
    public void Each_intact_certificate_of_the_file_and_the_directories_is_trusted_once(string damaged)
    {
        using var root = TestCA.Root();
        using var issuing = root.Intermediate();
        var bundle = Path.Combine(_directory, "bundle");
        var certs = Directory.CreateDirectory(Path.Combine(_directory, "certs")).FullName;
        File.WriteAllText(bundle, $"{damaged}\n{issuing.Pem}");
        File.WriteAllText(Path.Combine(certs, "twice"), $"{root.Pem}\n{root.Pem}");
        File.CreateSymbolicLink(Path.Combine(certs, "dangling"), "missing");

        var pem = SystemCAFiles.Read(name => name == "SSL_CERT_FILE" ? bundle : $"{_directory}/missing::{certs}");

        Assert.Equal([issuing.Pem + "\n", root.Pem + "\n"], CertificateTrust.FromPem(pem)?.Pems);
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);
}
