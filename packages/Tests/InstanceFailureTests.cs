using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Praetor.Packages.Tests;

/// <summary>What happens to requests when an instance dies, hangs or returns errors.</summary>
public sealed class InstanceFailureTests(AgentProcess agent) : ApplicationTests(agent)
{
    [Theory]
    [InlineData("POST", 1)]
    [InlineData("GET", 2)]
    public async Task Request_that_has_arrived_goes_to_another_instance_only_if_it_is_idempotent(
        string method,
        int arrivals
    )
    {
        using DyingServer one = new(),
            two = new();
        await RegisterAsync($"dying{arrivals}", one.Address, two.Address);
        await using var caller = await StartCallerAsync();

        await Assert.ThrowsAsync<HttpRequestException>(() =>
            GetClient(caller).SendAsync(new(new(method), $"http://dying{arrivals}/charge"))
        );
        Assert.Equal(arrivals, one.Requests + two.Requests);
    }

    [Fact]
    public async Task Write_without_a_body_that_has_arrived_does_not_go_to_the_next_agent()
    {
        using DyingServer one = new(),
            two = new();
        using var client = new PraetorClient(new() { Addresses = { one.Address, two.Address } });

        await Assert.ThrowsAsync<PraetorUnreachableException>(() => client.KeyValue.DeleteAsync("once"));
        Assert.Equal((1, 0), (one.Requests, two.Requests));
    }

    [Theory]
    [InlineData("unavailable")]
    [InlineData("hanging")]
    [Trait("Needs", "Time")]
    public async Task One_bad_instance_of_three_does_not_open_the_circuit_for_all(string fault)
    {
        await using WebApplication bad =
                await ServeAsync(fault is "hanging" ? Gateway.HangAsync : Gateway.Respond(503, "")),
            one = await ServeAsync(Gateway.Respond(200, "")),
            two = await ServeAsync(Gateway.Respond(200, ""));
        await RegisterAsync(fault, bad, one, two);
        await using var caller = await StartCallerAsync(it =>
            it.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler())
        );

        Assert.InRange((await Traffic.SendAsync(GetClient(caller), $"http://{fault}", 600)).Count, 0, 5);
    }

    [Fact]
    [Trait("Needs", "Time")]
    public async Task Instance_is_avoided_after_timeouts()
    {
        await using WebApplication frozen = await ServeAsync(Gateway.HangAsync),
            working = await ServeAsync(Gateway.Respond(200, ""));
        await RegisterAsync("frozen", frozen, working);
        await using var caller = await StartCallerAsync();
        await ResolveAsync(caller, "http://frozen");
        var http = GetClient(caller);
        http.Timeout = TimeSpan.FromSeconds(3);

        var timeouts = 0;
        for (var call = 0; call < 12; call++)
        {
            timeouts += (await Traffic.SendAsync(http, "http://frozen", 1)).Count;
        }

        Assert.InRange(timeouts, 1, 3);
    }

    [Fact]
    public async Task Instances_are_still_called_when_all_of_them_fail()
    {
        await using WebApplication one = await ServeAsync(Gateway.Respond(503, "")),
            two = await ServeAsync(Gateway.Respond(503, ""));
        await RegisterAsync("hopeless", one, two);
        await using var caller = await StartCallerAsync();
        for (var call = 0; call < 20; call++)
        {
            using var response = await GetClient(caller).GetAsync("http://hopeless");
            Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
        }
    }

    [Theory]
    [InlineData("error")]
    [InlineData("cancellation")]
    public async Task Failure_of_all_instances_excludes_at_most_half_of_them(string fault)
    {
        CancellationTokenSource? call = null;
        var instances = await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => ServeAsync(RespondAsync)));
        await RegisterAsync(fault, instances);
        await using var caller = await StartCallerAsync();
        await Eventually.TrueAsync(async () => (await ResolveAsync(caller, $"http://{fault}")).Length == 6);
        for (var failures = 0; failures < 18; failures++)
        {
            using var limit = call = new(Eventually.Limit);
            await Assert.ThrowsAnyAsync<Exception>(() =>
                GetClient(caller).GetStringAsync($"http://{fault}/{fault}", limit.Token)
            );
        }

        List<string> served = [];
        while (served.Count < 30)
        {
            served.Add(await GetAsync(caller, $"http://{fault}"));
        }

        await Task.WhenAll(instances.Select(it => it.DisposeAsync().AsTask()));
        Assert.InRange(served.CountBy(it => it).Max(it => it.Value), 1, 12);

        Task RespondAsync(HttpContext context) =>
            context.Request.Path.Value switch
            {
                "/error" => Gateway.Respond(500, "")(context),
                "/cancellation" => Task.WhenAll(call!.CancelAsync(), Gateway.HangAsync(context)),
                _ => context.Response.WriteAsync($"{context.Connection.LocalPort}"),
            };
    }

    [Fact]
    public async Task No_call_fails_although_most_instances_have_crashed()
    {
        await using var working = await ServeAsync(Gateway.Respond(200, ""));
        var crashed = Enumerable.Range(1, 9).Select(port => new Uri($"http://127.0.0.1:{port}"));
        await RegisterAsync("decimated", [new Uri(working.Urls.Single()), .. crashed]);
        await using var caller = await StartCallerAsync(it =>
            it.Services.AddPraetorClient(options => options.TimeProvider = new FakeTimeProvider())
        );

        // These calls can fail, because the client does not know the crashed instances yet.
        for (var call = 0; call < 100; call++)
        {
            await Record.ExceptionAsync(() => GetAsync(caller, "http://decimated"));
        }

        Assert.Empty(await Traffic.SendAsync(GetClient(caller), "http://decimated", 20));
    }

    [Fact]
    public async Task WebSocket_reaches_an_instance_that_serves_HTTP()
    {
        await using var echo = await ServeAsync(async it => await it.WebSockets.AcceptWebSocketAsync());
        await RegisterAsync("socket", echo);
        await using var caller = await StartCallerAsync();
        using var socket = new ClientWebSocket();

        await socket.ConnectAsync(new("ws://socket"), GetClient(caller), default);
        Assert.Equal(WebSocketState.Open, socket.State);
    }

    [Fact]
    public async Task Service_of_a_peer_is_resolved()
    {
        const string Imported =
            """[{"Node":{"Node":"n","Address":"203.0.113.1"},"Service":{"Service":"db","Port":81}}]""";
        await using var gateway = await Gateway.StartAsync(Agent);
        gateway.Fault = it =>
            it.Path == "/v1/health/service/db" && it.Query["peer"] == "east"
                ? Gateway.Respond(200, Imported, "1")
                : null;
        await using var caller = await StartCallerAsync(it =>
            it.Configuration["Praetor:Address"] = $"{gateway.Address}"
        );

        Assert.Equal(["http://203.0.113.1:81"], await ResolveAsync(caller, "http://db.service.east.peer.consul"));
    }

    [Fact]
    public async Task Failing_requests_for_several_services_log_one_warning_each()
    {
        await using var caller = await StartCallerAsync();
        for (var call = 0; call < 10; call++)
        {
            await Assert.ThrowsAsync<HttpRequestException>(() => GetAsync(caller, $"http://nothing{call % 2}"));
        }

        var log = caller.Services.GetFakeLogCollector().GetSnapshot();
        Assert.Equal(
            2,
            log.Count(it => it is { Level: LogLevel.Warning, Category: "Praetor.Hosting.DiscoveryHandler" })
        );
    }

    private static HttpClient GetClient(WebApplication app) => app.Services.GetRequiredService<HttpClient>();

    private Task RegisterAsync(string name, params WebApplication[] instances) =>
        RegisterAsync(name, Array.ConvertAll(instances, it => new Uri(it.Urls.Single())));

    private async Task RegisterAsync(string name, params Uri[] addresses)
    {
        foreach (var port in addresses.Select(it => it.Port))
        {
            await Agent.Client.Agent.RegisterServiceAsync(
                new()
                {
                    Name = name,
                    Id = $"{port}",
                    Port = port,
                    Meta = new Dictionary<string, string> { ["scheme"] = "http" },
                }
            );
        }

        await Eventually.TrueAsync(async () => await CountAsync(name) == addresses.Length);
    }

    private async Task<WebApplication> ServeAsync(RequestDelegate respond)
    {
        var app = Applications.Builder(Agent).Build();
        app.UseWebSockets().Run(respond);
        await app.StartAsync();
        return app;
    }

    /// <summary>Reads one request, and then closes its sockets as a killed process does.</summary>
    private sealed class DyingServer : IDisposable
    {
        private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

        public DyingServer()
        {
            _listener.Start();
            Address = new($"http://{_listener.LocalEndpoint}");
            _ = ServeAsync();
        }

        public Uri Address { get; }

        public int Requests { get; private set; }

        public void Dispose() => _listener.Dispose();

        private async Task ServeAsync()
        {
            using var connection = await _listener.AcceptSocketAsync();
            await connection.ReceiveAsync(new byte[4096]);
            Requests++;
            _listener.Stop();
        }
    }
}
