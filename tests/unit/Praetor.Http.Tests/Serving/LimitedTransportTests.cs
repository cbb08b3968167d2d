using System.Net;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Foundation.Network;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.TestKit.Logging;
using Xunit;

namespace Praetor.Http.Tests.Serving;

/// <summary>Connections must leave file descriptors for the Raft log.</summary>
public sealed class LimitedTransportTests
{
    [Theory]
    [InlineData(1_000_000, true)]
    [InlineData(4, false)]
    public async Task A_connection_with_a_high_descriptor_is_closed_with_a_log_line(int openFilesMax, bool isServed)
    {
        using var log = new LogRecorder();
        var settings = new ApiSettings
        {
            Descriptors = new DescriptorLimit(openFilesMax, TimeProvider.System, new Logger<DescriptorLimit>(log)),
        };
        var routes = new RouteTable([
            new Route(
                "GET /v1/hello",
                Scope.Namespace,
                "",
                static exchange => exchange.RespondWithTextAsync(200, "hello")
            ),
        ]);
        await using var server = new HttpServer(
            [new IPEndPoint(IPAddress.Loopback, 0)],
            routes,
            settings,
            NullLoggerFactory.Instance
        );
        await server.StartAsync(CancellationToken.None);
        using var client = new HttpClient { BaseAddress = new Uri($"http://{server.BoundAddresses[0]}") };
        if (isServed)
        {
            Assert.Equal("hello", await client.GetStringAsync("/v1/hello"));
            Assert.Empty(log.Lines);
        }
        else
        {
            await Assert.ThrowsAsync<HttpRequestException>(() => client.GetStringAsync("/v1/hello"));
            Assert.NotEmpty(log.Lines);
        }
    }
}
