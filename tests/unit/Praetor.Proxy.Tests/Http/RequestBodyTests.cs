using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Limits;
using Praetor.Proxy.Http;
using Praetor.Proxy.Listeners;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Routes;
using Praetor.Proxy.Streams;
using Praetor.Proxy.Tests.Loopback;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Proxy.Tests.Http;

public sealed class RequestBodyTests
{
    /// <summary>Bug: the timeout ended a long upload that the application read slowly.</summary>
    [Theory]
    [InlineData(900_000, true, 10, true)]
    [InlineData(2_000_000, true, 10, false)]
    [InlineData(2_000_000, false, 900_000, true)]
    [InlineData(2_000_000, false, 1_100_000, false)]
    public async Task Timeout_ends_a_waiting_upload_unless_it_is_known_to_be_long(
        int length,
        bool isDeclared,
        int lengthRead,
        bool expires
    )
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(listener.LocalEndpoint);
        using var connection = new Connection(socket);
        var (clock, chain) = (new TimerClock(), BuildChain());
        var table = Assert.IsType<HttpTable>(chain.Http);
        var headers = new HeaderDictionary { ["Host"] = "web" };
        var route = Assert.IsType<RouteEntry>(table.Routes?.Find(new("POST", "/", headers)));
        var context = new DefaultHttpContext { Request = { ContentLength = isDeclared ? length : null } };
        using var call = new HttpCall(context, new Downstream(connection, listener.LocalEndpoint), chain, table, clock);
        using var source = new MemoryStream(new byte[length]);
        await using var body = new RequestBody(source, call, route, resentLengthMax: 0);
        call.StartDeadline(route.Timeout);

        await body.ReadExactlyAsync(new byte[lengthRead]);
        clock.Advance(route.Timeout);
        Assert.Equal(expires, call.Deadline.IsOver);

        await body.CopyToAsync(Stream.Null);
        clock.Advance(route.Timeout);
        Assert.True(call.Deadline.IsOver);
    }

    /// <summary>Bug: the copies of 200 concurrent uploads exhausted a small heap.</summary>
    [Theory]
    [InlineData(200_000, 10_000_000, true)]
    [InlineData(200_000, 300_000, false)]
    [InlineData(1_000, 7_000, true)]
    public async Task Long_body_is_not_kept_for_a_resend_while_memory_is_tight(int length, long limit, bool isKept)
    {
        var (clock, chain) = (new TimerClock(), BuildChain());
        var table = Assert.IsType<HttpTable>(chain.Http);
        var route = Assert.IsType<RouteEntry>(
            table.Routes?.Find(new("POST", "/", new HeaderDictionary { ["Host"] = "web" }))
        );
        var budget = new ConnectionBudget(() => limit, clock);
        using var charge = budget.Open(static () => { });
        charge.Add(limit / 4);

        // The body does not read the connection.
        using var call = new HttpCall(new DefaultHttpContext(), null!, chain, table, clock)
        {
            Charge = new(charge, budget),
        };
        using var source = new MemoryStream(new byte[length]);
        await using var body = new RequestBody(source, call, route, RequestBody.RefusedByProxyLengthMax);

        await body.CopyToAsync(Stream.Null);

        Assert.Equal((isKept, false), (body.CanRewind, charge.IsClosed));
    }

    /// <summary>Bug: the proxy kept only one window of the body, although it reads ahead of the window.</summary>
    [Fact]
    public async Task Upload_is_resent_if_an_application_refuses_it_after_a_full_window()
    {
        const string Settings = "\0\0\0\u0004\0\0\0\0\0";
        const string GoAway = "\0\0\u0008\u0007\0\0\0\0\0\0\0\0\0\0\0\0\0";
        const string Status200 = "\0\0\u0001\u0001\u0005\0\0\0\u0001\u0088";
        await using var proxy = await TestProxy.StartAsync(new ProxyConfig("public-listener-http2"));
        var uploads = 0;

        // The application responds at each empty line. The preface has one, and another is near the end of the window.
        proxy.Application.Respond = received =>
            received.StartsWith("PRI", StringComparison.Ordinal) ? Settings
            : !received.Contains("xxxx", StringComparison.Ordinal) ? ""
            : Interlocked.Increment(ref uploads) == 1 ? GoAway
            : Status200;
        var body = "\r\n\r\n\r\n\r\n\r\n\r\n".PadLeft(64_000, 'x').PadRight(100_000, 'x');
        var client = await proxy.ConnectAsAsync("api");

        var status = await client.SendAsync($"POST / HTTP/1.1\r\nHost: web\r\nContent-Length: 100000\r\n\r\n{body}");

        Assert.Equal((200, 2), (status, uploads));
    }

    /// <summary>Bug: with an access log, the client got the last chunk only after the end of its upload.</summary>
    [Fact]
    public async Task Early_response_is_completed_during_the_upload_although_an_access_log_counts_it()
    {
        const string Log = """
            'accessLog':[{'name':'log','typedConfig':{
              '@type':'type.googleapis.com/envoy.extensions.access_loggers.file.v3.FileAccessLog','path':'/dev/null'}}]
            """;
        await using var proxy = await TestProxy.StartAsync(
            ProxyConfig.HttpSidecar().With("HttpConnectionManager", Log)
        );
        proxy.Application.Respond = static _ =>
            "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n";
        var client = await proxy.ConnectAsAsync("api");

        var status = await client.SendAsync("POST / HTTP/1.1\r\nHost: web\r\nContent-Length: 10\r\n\r\nhalf");

        Assert.Equal((200, "2\r\nok\r\n0\r\n\r\n"), (status, await client.ReadChunksAsync()));
    }

    private static FilterChainTable BuildChain()
    {
        var tables = new TestTables().Tables;
        var listeners = ProxyConfig.HttpSidecar().BuildResources(TypeUrls.Listeners, new(IPAddress.Loopback, 1));
        Assert.Empty(tables.Apply(TypeUrls.Listeners, listeners, removed: []));
        return Assert.IsType<FilterChainTable>(tables.Listeners.Values.Single().FindChain(null, null, null));
    }
}
