using System.Net;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Http.Routing;
using Praetor.Http.Serving;

namespace Praetor.Http.Tests.Serving;

/// <summary>An HTTP server with a test's own routes, over real sockets.</summary>
internal sealed class RunningServer(HttpServer server, IPEndPoint address) : IAsyncDisposable
{
    public IPEndPoint Address => address;

    public HttpServer Server => server;

    public HttpClient Client { get; } = new() { BaseAddress = new Uri($"http://{address}") };

    public static async Task<RunningServer> StartAsync(
        IReadOnlyList<Route> routes,
        ApiSettings? settings = null,
        ILoggerFactory? loggers = null
    )
    {
        var server = new HttpServer(
            [new IPEndPoint(IPAddress.Loopback, 0)],
            new RouteTable(routes),
            settings ?? new ApiSettings(),
            loggers ?? NullLoggerFactory.Instance
        );
        await server.StartAsync(CancellationToken.None);
        return new RunningServer(server, (IPEndPoint)server.BoundAddresses[0]);
    }

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        await server.StopAsync(CancellationToken.None);
        await server.DisposeAsync();
    }
}
