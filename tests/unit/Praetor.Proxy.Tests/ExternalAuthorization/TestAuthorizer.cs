using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Net;
using Envoy.Service.Auth.V3;
using Google.Protobuf;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Praetor.Proxy.Tests.ExternalAuthorization;

/// <summary>A call that has reached a <see cref="TestAuthorizer"/>.</summary>
/// <param name="Line">The method and the target, for example <c>GET /</c>.</param>
internal sealed record AuthorizerCall(string Line, Dictionary<string, string> Headers, byte[] Body)
{
    /// <summary>The message of a gRPC call, which follows a prefix of five bytes.</summary>
    public AttributeContext Attributes => CheckRequest.Parser.ParseFrom(Body[5..]).Attributes;
}

/// <summary>An authorization service on loopback. It records each call, and always gives the same response.</summary>
internal sealed class TestAuthorizer : IHttpApplication<HttpContext>, IAsyncDisposable
{
    private readonly KestrelServer _server;
    private readonly Func<HttpResponse, Task> _respond;

    private TestAuthorizer(HttpProtocols protocol, Func<HttpResponse, Task> respond)
    {
        var options = new KestrelServerOptions();
        options.Listen(IPAddress.Loopback, 0, listen => listen.Protocols = protocol);
        var sockets = new SocketTransportFactory(
            Options.Create(new SocketTransportOptions()),
            NullLoggerFactory.Instance
        );
        _server = new KestrelServer(Options.Create(options), sockets, NullLoggerFactory.Instance);
        _respond = respond;
    }

    public IPEndPoint Address =>
        IPEndPoint.Parse(
            new Uri(_server.Features.GetRequiredFeature<IServerAddressesFeature>().Addresses.Single()).Authority
        );

    public ConcurrentQueue<AuthorizerCall> Calls { get; } = [];

    /// <param name="status">With zero, the service closes the connection without a response.</param>
    /// <param name="headers">Lines such as <c>x-a: 1</c>.</param>
    public static Task<TestAuthorizer> HttpAsync(int status, string body = "", params string[] headers) =>
        StartAsync(
            HttpProtocols.Http1,
            async response =>
            {
                if (status == 0)
                {
                    response.HttpContext.Abort();
                    return;
                }

                response.StatusCode = status;
                foreach (var parts in headers.Select(static it => it.Split(": ", 2)))
                {
                    response.Headers.Append(parts[0], parts[1]);
                }

                await response.WriteAsync(body);
            }
        );

    /// <param name="verdict">A <c>CheckResponse</c> in JSON, with <c>'</c> for a quote; null to fail the call.</param>
    public static Task<TestAuthorizer> GrpcAsync(string? verdict) =>
        StartAsync(
            HttpProtocols.Http2,
            async response =>
            {
                response.ContentType = "application/grpc";
                if (verdict is null)
                {
                    response.Headers.GrpcStatus = "13";
                    return;
                }

                var message = CheckResponse.Parser.ParseJson(verdict.Replace('\'', '"')).ToByteArray();
                byte[] frame = [0, 0, 0, 0, 0, .. message];
                BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), message.Length);
                await response.Body.WriteAsync(frame);
                response.AppendTrailer("grpc-status", "0");
            }
        );

    public async ValueTask DisposeAsync()
    {
        await _server.StopAsync(new CancellationToken(canceled: true));
        _server.Dispose();
    }

    HttpContext IHttpApplication<HttpContext>.CreateContext(IFeatureCollection contextFeatures) =>
        new DefaultHttpContext(contextFeatures);

    async Task IHttpApplication<HttpContext>.ProcessRequestAsync(HttpContext context)
    {
        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body);
        var target = context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        var headers = context.Request.Headers.ToDictionary(
            static it => it.Key.ToLowerInvariant(),
            static it => $"{it.Value}"
        );
        Calls.Enqueue(new AuthorizerCall($"{context.Request.Method} {target}", headers, body.ToArray()));
        await _respond(context.Response);
    }

    void IHttpApplication<HttpContext>.DisposeContext(HttpContext context, Exception? exception) { }

    private static async Task<TestAuthorizer> StartAsync(HttpProtocols protocol, Func<HttpResponse, Task> respond)
    {
        var authorizer = new TestAuthorizer(protocol, respond);
        await authorizer._server.StartAsync(authorizer, CancellationToken.None);
        return authorizer;
    }
}
