using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging;

namespace Praetor.Probes.Tests;

/// <summary>Responds to gRPC calls, over HTTP/2 with or without TLS, with given bytes and a given code.</summary>
internal sealed class HealthServer : IAsyncDisposable
{
    private readonly WebApplication _server;

    private HealthServer(byte[] response, int code, string text, bool useTls)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder
            .WebHost.UseKestrelCore()
            .UseKestrelHttpsConfiguration()
            .ConfigureKestrel(options =>
                options.Listen(
                    IPAddress.Loopback,
                    0,
                    listen =>
                    {
                        listen.Protocols = HttpProtocols.Http2;
                        if (useTls)
                        {
                            listen.UseHttps(TlsServer.CertificateFor("web.internal", TimeSpan.FromDays(10)));
                        }
                    }
                )
            );
        builder.Logging.ClearProviders();
        _server = builder.Build();
        _server.Run(async context =>
        {
            using var body = new MemoryStream();
            await context.Request.Body.CopyToAsync(body);
            Request = (context.Request.Path.Value!, body.ToArray()); // A request has a path.
            UserAgent = context.Request.Headers.UserAgent.ToString();
            context.Response.ContentType = "application/grpc";
            await context.Response.Body.WriteAsync(response);
            context.Response.AppendTrailer(
                "grpc-status",
                code.ToString(System.Globalization.CultureInfo.InvariantCulture)
            );
            context.Response.AppendTrailer("grpc-message", text);
        });
    }

    public string Address => new Uri(_server.Urls.First()).Authority;

    public (string Path, byte[] Body) Request { get; private set; }

    public string UserAgent { get; private set; } = "";

    public static async Task<HealthServer> StartAsync(
        byte[] response,
        int code = 0,
        string text = "",
        bool useTls = false
    )
    {
        var server = new HealthServer(response, code, text, useTls);
        await server._server.StartAsync();
        return server;
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();
}
