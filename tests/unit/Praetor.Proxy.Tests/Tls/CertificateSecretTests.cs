using Praetor.Proxy.Tests.Loopback;
using Praetor.Proxy.Tls;
using Xunit;

namespace Praetor.Proxy.Tests.Tls;

public sealed class CertificateSecretTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory();

    [Fact]
    public void Old_certificate_stays_until_both_files_are_replaced()
    {
        var chainPath = Path.Combine(_directory.FullName, "chain");
        var keyPath = Path.Combine(_directory.FullName, "key");
        var secret = new CertificateSecret(
            "shop",
            new()
            {
                CertificateChain = new() { Filename = chainPath },
                PrivateKey = new() { Filename = keyPath },
            }
        );
        var old = TestCertificates.PemsFor("old.test", Leaf.Valid);
        var renewed = TestCertificates.PemsFor("new.test", Leaf.Valid);
        Assert.True(secret.Reload());
        Assert.Null(secret.Certificate);

        File.WriteAllText(chainPath, old.Chain);
        File.WriteAllText(keyPath, old.Key);
        Assert.True(secret.Reload());
        Assert.False(secret.Reload());

        File.WriteAllText(chainPath, renewed.Chain);
        Assert.True(secret.Reload());
        Assert.True(secret.Covers("old.test"));
        Assert.NotEmpty(secret.Fault);

        File.WriteAllText(keyPath, renewed.Key);
        Assert.True(secret.Reload());
        Assert.True(secret.Covers("new.test"));
        Assert.Empty(secret.Fault);
    }

    public void Dispose() => _directory.Delete(recursive: true);
}
