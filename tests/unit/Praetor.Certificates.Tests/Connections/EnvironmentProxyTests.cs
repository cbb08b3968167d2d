using Praetor.Certificates.Connections;
using Xunit;

namespace Praetor.Certificates.Tests.Connections;

public sealed class EnvironmentProxyTests
{
    [Theory]
    [InlineData("", "localhost:8200", true)]
    [InlineData("", "127.3.0.1", true)]
    [InlineData("", "[::1]", true)]
    [InlineData("", "localhost.corp.test", false)]
    [InlineData("*", "10.1.2.3", true)]
    [InlineData("a, * ", "corp.test", true)]
    [InlineData("10.0.0.0/8", "10.1.2.3", true)]
    [InlineData("10.9.9.9/8", "10.1.2.3", true)]
    [InlineData("10.0.0.0/8", "11.1.2.3", false)]
    [InlineData("10.1.2.3:80", "10.1.2.3", true)]
    [InlineData("10.1.2.3:80", "10.1.2.3:81", false)]
    [InlineData("fd00::/8", "[fd00::1]", true)]
    [InlineData("fd00::80", "[fd00::80]", true)]
    [InlineData("[fd00::1]:81", "[fd00::1]:81", true)]
    [InlineData("[fd00::1]:81", "[fd00::1]:82", false)]
    [InlineData("Corp.test", "corp.test", true)]
    [InlineData("corp.test", "Consul.corp.test", true)]
    [InlineData("corp.test", "othercorp.test", false)]
    [InlineData("corp.test:81", "consul.corp.test:81", true)]
    [InlineData("*.corp.test", "consul.corp.test", true)]
    [InlineData(".corp.test", "corp.test", false)]
    public void Loopback_and_excluded_hosts_bypass_the_proxy(string exclusions, string host, bool isDirect) =>
        Assert.Equal(
            isDirect,
            Create($"HTTP_PROXY=proxy:3128;NO_PROXY={exclusions}").IsBypassed(new Uri($"http://{host}"))
        );

    [Theory]
    [InlineData("HTTP_PROXY=upper:1;http_proxy=lower:1", "http", "http://upper:1/")]
    [InlineData("HTTP_PROXY=;http_proxy=lower:1", "http", "http://lower:1/")]
    [InlineData("HTTP_PROXY=proxy:1;NO_PROXY=corp.test;no_proxy=other", "http", null)]
    [InlineData("HTTP_PROXY=proxy:1", "https", null)]
    [InlineData("ALL_PROXY=proxy:1", "http", null)]
    [InlineData("HTTPS_PROXY=https://proxy", "https", "https://proxy/")]
    [InlineData("HTTPS_PROXY=socks5h://proxy", "https", "socks5://proxy:1080/")]
    [InlineData("HTTP_PROXY=file:///proxy", "http", "http://127.0.0.1:0/")]
    [InlineData("HTTP_PROXY=http://[bad", "http", "http://127.0.0.1:0/")]
    public void Each_scheme_uses_its_own_variable(string variables, string scheme, string? expected) =>
        Assert.Equal(expected, Create(variables).GetProxy(new Uri($"{scheme}://corp.test"))?.AbsoluteUri);

    [Theory]
    [InlineData("p%40ss:word")]
    [InlineData("p@ss:word")]
    public void Only_the_proxy_gets_the_password_from_its_URL(string password)
    {
        var proxy = Create($"HTTP_PROXY=http://ada:{password}@proxy:1");

        Assert.Equal("http://proxy:1/", proxy.GetProxy(new Uri("http://corp.test"))?.AbsoluteUri);
        Assert.Equal("p@ss:word", proxy.GetCredential(new Uri("http://proxy:1"), "Basic")?.Password);
        Assert.Null(proxy.GetCredential(new Uri("http://corp.test"), "Basic"));
    }

    /// <summary>Bug: a proxy that offered NTLM or Negotiate beside Basic rejected every request.</summary>
    [Theory]
    [InlineData("http", "Basic", "secret")]
    [InlineData("socks5", "socks5", "secret")]
    [InlineData("http", "NTLM", null)]
    [InlineData("http", "Negotiate", null)]
    [InlineData("http", "Digest", null)]
    public void Only_Basic_and_SOCKS_get_the_password(string scheme, string authType, string? expected) =>
        Assert.Equal(
            expected,
            Create($"HTTP_PROXY={scheme}://ada:secret@proxy:1")
                .GetCredential(new Uri($"{scheme}://proxy:1"), authType)
                ?.Password
        );

    private static EnvironmentProxy Create(string variables)
    {
        var values = variables.Split(';').Select(static it => it.Split('=')).ToDictionary(it => it[0], it => it[1]);
        return new EnvironmentProxy(name => values.GetValueOrDefault(name));
    }
}
