using System.Net;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Http.Exchanges;
using Xunit;

namespace Praetor.Http.Tests.Exchanges;

public sealed class LocalClientTests
{
    [Theory]
    [InlineData(null, null, true)]
    [InlineData("127.0.0.9", "10.0.0.1", true)]
    [InlineData("::1", "fd00::1", true)]
    [InlineData("::ffff:127.0.0.9", "::ffff:10.0.0.1", true)]
    [InlineData("10.0.0.1", "10.0.0.1", true)]
    [InlineData("::ffff:10.0.0.1", "::ffff:10.0.0.1", true)]
    [InlineData("10.0.0.2", "10.0.0.1", false)]
    [InlineData("10.0.0.2", "127.0.0.1", false)]
    [InlineData("fd00::2", "fd00::1", false)]
    public void Only_the_addresses_of_the_connection_make_a_request_local(string? client, string? agent, bool isLocal)
    {
        var features = RequestFeatures.Create("PUT");
        features.GetRequiredFeature<IHttpRequestFeature>().Headers["X-Forwarded-For"] = "127.0.0.1";
        var connection = features.GetRequiredFeature<IHttpConnectionFeature>();
        connection.RemoteIpAddress = client is null ? null : IPAddress.Parse(client);
        connection.LocalIpAddress = agent is null ? null : IPAddress.Parse(agent);
        using var exchange = new ApiExchange();

        exchange.Begin(features);

        Assert.Equal(isLocal, exchange.IsFromLocalHost);
    }
}
