using Praetor.Cli.Connect.Proxies;
using Praetor.RestClient.Agents;
using Xunit;

namespace Praetor.Cli.Tests.Connect;

public sealed class GrpcPortSearchTests
{
    [Theory]
    [InlineData("127.0.0.2", false, false, 1, 2, "https://127.0.0.2:2")]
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
    [InlineData(false, 8502, "http://agent:8502")]
    [InlineData(true, 8503, "https://agent:8503")]
    [InlineData(true, 8502, "")]
    public async Task Usual_port_is_tried_if_the_agent_reports_none(bool isHttps, int open, string expected)
    {
        var search = new GrpcPortSearch("agent") { IsHttps = isHttps };

        var result = await search.ChooseAsync(ports: null, port => Task.FromResult(port == open));

        Assert.Equal(expected, result.Address);
    }

    [Theory]
    [InlineData(false, null, false, "agent:read), and agent:8502 accepts no connection. Pass the port with -grpc-addr")]
    [InlineData(false, -1, true, "the agent has no gRPC port. Set ports.grpc")]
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
