using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Foundation.Hcl;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Xunit;

namespace Praetor.Http.Tests.Reference;

public sealed class ConfigEntryReferenceTests
{
    public static TheoryData<string> Kinds => [.. ConfigEntryKinds.All];

    [Fact]
    public void Pages_are_up_to_date()
    {
        RepositoryFiles.CheckGenerated("docs/reference/config-entries.md", ConfigEntryPage.Index());
        Assert.All(
            ConfigEntryPage.All,
            static page => RepositoryFiles.CheckGenerated($"docs/reference/config-entries/{page.Kind}.md", page.Text())
        );
        Assert.Equal(
            ConfigEntryKinds.All.Order(StringComparer.Ordinal),
            RepositoryFiles.NamesIn("docs/reference/config-entries", "*.md")
        );
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Example_is_a_valid_config_entry(string name)
    {
        var page = Assert.Single(ConfigEntryPage.All, it => it.Kind == name);
        var kind = ConfigEntryKinds.Get(name);

        Assert.True(HclTree.TryRead(WithCertificate(page.Example), out var tree, out _));
        Assert.True(ConfigEntryText.TryReadKind(tree, out var stated, out var fault), fault);
        Assert.Equal(name, stated);
        Assert.True(ConfigEntryText.TryRead(kind, tree, out var entry, out fault), fault);
        var expected = name == ConfigEntryKinds.BoundApiGateway ? BoundApiGateway.OnlyByController : null;
        Assert.Equal(expected, kind.Validate(kind.Normalize(entry)));
    }

    /// <summary>The documentation must not contain a private key, so an example has placeholders.</summary>
    private static string WithCertificate(string example)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=shop.example.com", key, HashAlgorithmName.SHA256);
        using var certificate = request.CreateSelfSigned(
            DateTimeOffset.UnixEpoch,
            DateTimeOffset.UnixEpoch.AddYears(100)
        );
        return example
            .Replace("YOUR_CERTIFICATE", certificate.ExportCertificatePem())
            .Replace("YOUR_PRIVATE_KEY", key.ExportPkcs8PrivateKeyPem());
    }
}
