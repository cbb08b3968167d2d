using Praetor.Foundation.Network;
using Xunit;

namespace Praetor.Foundation.Tests.Network;

public sealed class CipherSuiteNamesTests
{
    [Theory]
    [InlineData("TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA", "ECDHE-RSA-AES128-SHA")]
    [InlineData("TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384", "ECDHE-ECDSA-AES256-GCM-SHA384")]
    [InlineData("TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256", "ECDHE-RSA-CHACHA20-POLY1305")]
    [InlineData("TLS_RSA_WITH_AES_128_GCM_SHA256", "AES128-GCM-SHA256")]
    public void Names_are_translated_in_both_directions(string standard, string openSsl) =>
        Assert.Equal(
            (openSsl, standard),
            (CipherSuiteNames.ToOpenSslName(standard), CipherSuiteNames.FindSuite(openSsl).ToString())
        );

    [Theory]
    [InlineData("")]
    [InlineData("47")]
    [InlineData("DH-anon-AES128-SHA")]
    public void Unknown_name_has_no_cipher_suite(string name) => Assert.Null(CipherSuiteNames.FindSuite(name));
}
