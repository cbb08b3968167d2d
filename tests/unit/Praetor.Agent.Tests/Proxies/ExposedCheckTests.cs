using Praetor.Agent.Proxies;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Agent.Tests.Proxies;

public sealed class ExposedCheckTests
{
    /// <summary>Bug: with a proxy's address, a service's token on another host chose the whole URL of a check.</summary>
    [Theory]
    [InlineData("", "localhost", true)]
    [InlineData("localhost", "localhost", true)]
    [InlineData("10.0.0.9", "10.0.0.9", false)]
    [InlineData("fd00::9", "[fd00::9]", false)]
    [InlineData("proxy.test", "proxy.test", false)]
    [InlineData("x@127.0.0.1:8200/secret#", "localhost", true)]
    [InlineData("169.254.169.254/latest?x=", "localhost", true)]
    [InlineData("::1%x]:8200/secret#", "localhost", true)]
    [InlineData("::1%@127.0.0.1:8200#", "localhost", true)]
    public void Exposed_check_targets_the_proxy_address_and_keeps_its_path(
        string address,
        string host,
        bool followsRedirects
    )
    {
        var exposed = new ExposedCheck("proxy", address, new() { ListenerPort = 21500 });

        var type = exposed.Redirect(new CheckType { Http = "http://localhost:80/health" });

        Assert.Equal($"http://{host}:21500/health", type.Http);
        Assert.Equal(followsRedirects, !type.DisableRedirects);
    }

    [Theory]
    [InlineData("127.0.0.1", "http://u:p@127.0.0.1:21500/health")]
    [InlineData("10.0.0.9", "http://10.0.0.9:21500/health")]
    public void Exposed_check_sends_its_credentials_only_to_its_own_host(string address, string url)
    {
        var exposed = new ExposedCheck("proxy", address, new() { ListenerPort = 21500 });

        var type = exposed.Redirect(new CheckType { Http = "http://u:p@127.0.0.1:9000/health" });

        Assert.Equal(url, type.Http);
    }
}
