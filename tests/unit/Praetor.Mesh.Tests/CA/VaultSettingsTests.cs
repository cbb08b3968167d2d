using Praetor.Mesh.CA;
using Praetor.Model.Mesh;
using Xunit;

namespace Praetor.Mesh.Tests.CA;

public sealed class VaultSettingsTests
{
    private static readonly VaultConfig OfFiles = new()
    {
        Address = "https://vault",
        AuthMethod = Jwt("path", "/run/jwt"),
        CertFile = "/cert",
        KeyFile = "/key",
    };

    [Fact]
    public void Two_spellings_of_a_key_are_rejected_in_a_change_but_load_when_stored()
    {
        var configuration = new CAConfiguration
        {
            Provider = ProviderSettings.BuiltIn,
            Config = new Dictionary<string, object?> { ["LeafCertTTL"] = "5h", ["leafcertttl"] = "6h" },
        };

        Assert.Null(ProviderSettings.Parse(configuration).Error);
        Assert.Contains(
            "is also set as",
            ProviderSettings.ValidateChange(configuration, configuration),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("Token", "", "must provide a Vault token or configure a Vault auth method")]
    [InlineData("RootPKIPath", "", "must provide a valid path to a root PKI backend")]
    [InlineData("IntermediatePKIPath", "a/../sys", "must provide a valid path for the intermediate PKI backend")]
    [InlineData("IntermediatePKIPath", "/root/", "must be different mounts")]
    [InlineData("Address", "file:///etc", "not an HTTP or HTTPS URL")]
    [InlineData("LeafCertTTL", "1m", "leaf cert TTL must be greater or equal than 1h0m0s")]
    public void Setting_that_cannot_work_is_rejected(string key, string value, string fault) =>
        Assert.EndsWith(fault, ProviderSettings.Parse(With(key, value)).Error?.Text, StringComparison.Ordinal);

    [Fact]
    public void Size_of_the_key_cannot_change_under_the_same_root() =>
        Assert.Equal(
            (true, false),
            (
                ProviderSettings.ValidateChange(With("PrivateKeyBits", "384"), With("PrivateKeyBits", "521"))
                    is not null,
                ProviderSettings.ValidateChange(With("PrivateKeyBits", "384"), With("RootPKIPath", "other")) is not null
            )
        );

    [Fact]
    public void Credential_files_are_used_only_if_the_local_configuration_names_them()
    {
        Assert.Null(VaultSettings.Authorize(OfFiles with { AuthMethod = Jwt("path", "/run/jwt") }, OfFiles));
        Assert.Null(VaultSettings.Authorize(new VaultConfig { AuthMethod = Jwt("jwt", "a.b.c") }, ofFiles: null));
        Assert.All(
            [
                OfFiles with
                {
                    Address = "https://attacker",
                },
                OfFiles with
                {
                    Address = "https://attacker",
                    AuthMethod = null,
                },
                OfFiles with
                {
                    AuthMethod = Jwt("path", "/etc/shadow"),
                },
                OfFiles with
                {
                    KeyFile = "/other",
                },
            ],
            static settings => Assert.NotNull(VaultSettings.Authorize(settings, OfFiles))
        );
    }

    private static VaultAuthMethod Jwt(string key, string value) =>
        new()
        {
            Type = "jwt",
            Params = new SortedList<string, object?> { [key] = value },
        };

    private static CAConfiguration With(string key, string value) =>
        new()
        {
            Provider = "vault",
            Config = new SortedList<string, object?>
            {
                ["Token"] = "t",
                ["RootPKIPath"] = "root",
                ["IntermediatePKIPath"] = "leaves",
                [key] = value,
            },
        };
}
