using Praetor.Cli.Connect.Proxies;
using Praetor.RestClient.Agents;
using Xunit;

namespace Praetor.Cli.Tests.Connect;

public sealed class GrpcPortSearchTests
{
    [Theory]
    [InlineData("127.0.0.2", false, false, 1, 2, "http://127.0.0.2:1")]
    [InlineData("localhost", true, false, 1, -1, "http://localhost:1")]
    [InlineData("agent", false, false, 1, 2, "http://agent:1")]
    [InlineData("agent", false, true, 1, 2, "https://agent:2")]
    [InlineData("agent", true, false, 1, 2, "https://agent:2")]
    [InlineData("fd00::1", false, false, -1, 2, "https://[fd00::1]:2")]
    public async Task Reported_port_is_on_the_host_of_the_HTTP_address(
        string host,
        bool isHttps,
        bool hasCA,
        int plain,
        int tls,
        string expected
    )
    {
        var search = new GrpcPortSearch(host) { IsHttps = isHttps, HasCACertificates = hasCA };

        var result = await search.ChooseAsync(
            new() { Plaintext = plain, Tls = tls },
            static _ => Task.FromResult(true)
        );

        Assert.Equal(new GrpcPortResult(expected, ""), result);
    }

    [Theory]
    [InlineData("localhost", 2, false, "https://localhost:2")]
    [InlineData("localhost", 1, false, "http://localhost:1")]
    [InlineData("localhost", 2, true, "")]
    [InlineData("localhost", 0, false, "")]
    [InlineData("agent", 1, false, "")]
    public async Task Unusable_port_is_skipped_but_TLS_to_another_host_is_not_given_up(
        string host,
        int open,
        bool requiresCertificate,
        string expected
    )
    {
        var search = new GrpcPortSearch(host) { IsHttps = true };

        var result = await search.ChooseAsync(
            new()
            {
                Plaintext = 1,
                Tls = 2,
                VerifyIncoming = requiresCertificate,
            },
            port => Task.FromResult(port == open)
        );

        Assert.Equal(expected, result.Address);
    }

    [Theory]
    [InlineData(false, null, true, "agent:read). Pass the port with -grpc-addr")]
    [InlineData(false, -1, true, "the agent has no gRPC port on agent. Set ports.grpc")]
    [InlineData(false, 1, false, "agent:1 accepts no connection")]
    [InlineData(true, 1, true, "has no TLS, although its HTTP port has")]
    public async Task Advice_names_the_real_cause(bool isHttps, int? plain, bool isOpen, string expected)
    {
        var search = new GrpcPortSearch("agent") { IsHttps = isHttps };
        var ports = plain is { } port ? new AgentSelfXdsPorts { Plaintext = port, Tls = -1 } : null;

        var result = await search.ChooseAsync(ports, _ => Task.FromResult(isOpen));

        Assert.Empty(result.Address);
        Assert.Contains(expected, result.Advice, StringComparison.Ordinal);
    }
}
