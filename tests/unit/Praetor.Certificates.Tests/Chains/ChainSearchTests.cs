using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Trust;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Certificates.Tests.Chains;

public sealed class ChainSearchTests
{
    [Theory]
    [InlineData(98, null)]
    [InlineData(99, "x509: signature check attempts limit reached while verifying certificate chain")]
    public void Search_ends_after_100_signatures(int lookAlikes, string? fault)
    {
        using var root = TestCA.Root();
        using var issuer = root.Intermediate();
        var sent = new X509Certificate2Collection();
        for (var count = 0; count < lookAlikes; count++)
        {
            using var other = root.Intermediate();
            sent.ImportFromPem(other.Pem);
        }

        sent.ImportFromPem(issuer.Pem);
        using var own = X509Certificate2.CreateFromPem(issuer.Issue("a.consul").Certificate);
        var trust = CertificateTrust.FromPem(root.Pem)!;

        Assert.Equal(fault, trust.Validate(own, sent, CertificatePurpose.Server, null, DateTimeOffset.UtcNow));
    }
}
