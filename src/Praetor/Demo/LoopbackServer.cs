using System.Net;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Praetor.Demo;

/// <summary>A plain Kestrel on ports of 127.0.0.1.</summary>
internal sealed class LoopbackServer : IHttpApplication<HttpContext>, IDisposable
{
    private readonly KestrelServer _kestrel;
    private readonly RequestDelegate _serve;

    public LoopbackServer(List<int> ports, RequestDelegate serve)
    {
        var options = new KestrelServerOptions();
        ports.ForEach(port => options.Listen(IPAddress.Loopback, port));
        var sockets = new SocketTransportFactory(
            Options.Create(new SocketTransportOptions()),
            NullLoggerFactory.Instance
        );
        _kestrel = new KestrelServer(Options.Create(options), sockets, NullLoggerFactory.Instance);
        _serve = serve;
    }

    /// <exception cref="IOException">A port is in use.</exception>
    public Task StartAsync(CancellationToken cancellationToken) => _kestrel.StartAsync(this, cancellationToken);

    public void Dispose() => _kestrel.Dispose();

    public HttpContext CreateContext(IFeatureCollection contextFeatures) => new DefaultHttpContext(contextFeatures);

    public Task ProcessRequestAsync(HttpContext context) => _serve(context);

    public void DisposeContext(HttpContext context, Exception? exception) { }
}
