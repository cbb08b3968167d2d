using Praetor.Mesh.CA;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Mesh.Tests.CA;

public sealed class ProviderSettingsTests
{
    [Theory]
    [InlineData("RootCert", "x", "must provide a private key when providing a root cert")]
    [InlineData("RootCertTTL", "100h", "root cert ttl: 100h0m0s, intermediate cert ttl: 8760h0m0s")]
    [InlineData("leafcertttl", "59m", "leaf cert TTL must be greater or equal than 1h0m0s")]
    [InlineData("LeafCertTTL", "8761h", "leaf cert TTL must be less than 8760h0m0s")]
    [InlineData("IntermediateCertTTL", "2h", "Intermediate Cert TTL must be greater or equal than 3h")]
    [InlineData("IntermediateCertTTL", "215h", "3 * LeafCertTTL (>=216h0m0s).")]
    [InlineData("PrivateKeyBits", "100", "EC key length must be one of (224, 256, 384, 521) bits")]
    [InlineData("PrivateKeyType", "rsa", "RSA key length must be 2048 or 4096 bits")]
    public void Setting_out_of_bounds_is_rejected(string key, string value, string fault) =>
        Assert.EndsWith(fault, ParseSetting(key, value).Error?.Text, StringComparison.Ordinal);

    [Fact]
    public void Key_in_snake_case_is_unknown() =>
        Assert.Equal("72h0m0s", ParseSetting("leaf_cert_ttl", "1m").Value.LeafCertTTL.ToString());

    [Fact]
    public void Error_does_not_quote_a_key_of_the_wrong_type() =>
        Assert.DoesNotContain(
            "secret",
            ParseSetting("PrivateKey", new List<object?> { "secret", "secret" }).Error!.Text,
            StringComparison.Ordinal
        );

    private static RpcResult<CAProviderConfig> ParseSetting(string key, object value) =>
        ProviderSettings.Parse(
            new CAConfiguration
            {
                Provider = "consul",
                Config = new SortedList<string, object?> { [key] = value },
            }
        );
}
