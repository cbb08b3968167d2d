using System.Collections.Concurrent;
using System.Net;
using Grpc.Health.V1;
using Grpc.HealthCheck;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Praetor.EndToEnd.Processes;
using Praetor.Hosting;

namespace Praetor.Packages.Tests;

public sealed class HostingTests(AgentProcess agent) : ApplicationTests(agent)
{
    [Fact]
    public async Task Health_checks_are_published_without_their_descriptions()
    {
        var health = HealthStatus.Degraded;
        var builder = Applications.Builder(Agent);
        builder.Configuration["Praetor:Service:HeartbeatInterval"] = "00:00:00.3";
        builder.Services.AddHealthChecks().AddCheck("db", () => new(health, "password"));
        await using var app = await StartAsync(builder, "checked");
        await Eventually.TrueAsync(() => HasAsync(CheckStatus.Warning));
        await RespondsAsync(app, "http://checked", app);
        health = HealthStatus.Unhealthy;
        await Eventually.TrueAsync(() => HasAsync(CheckStatus.Critical));
        Assert.DoesNotContain(
            (await Agent.Client.Health.ListChecksAsync()).Value,
            it => it.Output.Contains("password", StringComparison.Ordinal)
        );
        await Eventually.TrueAsync(async () =>
            !(await ResolveAsync(app, "http://checked")).Contains(app.Urls.Single())
        );
        health = HealthStatus.Healthy;
        await RespondsAsync(app, "http://checked", app);

        async Task<bool> HasAsync(CheckStatus status) =>
            (await Agent.Client.Health.ListInstancesAsync("checked")).Value.Any(it => it.Status == status);
    }

    [Fact]
    public async Task Stopping_instance_still_serves_when_callers_have_dropped_it()
    {
        await using var staying = await StartAsync(Applications.Builder(Agent), "orders");
        await using var leaving = await StartAsync(
            Applications.Builder(Agent),
            "orders",
            it => it.DrainTime = TimeSpan.FromHours(1)
        );
        await Eventually.TrueAsync(async () => (await ResolveAsync(staying, "http://orders")).Length == 2);
        using var shutdown = new CancellationTokenSource();
        var stopped = leaving.StopAsync(shutdown.Token);
        await Eventually.TrueAsync(async () =>
            (await ResolveAsync(staying, "http://orders")).SequenceEqual(staying.Urls)
        );
        await RespondsAsync(staying, leaving.Urls.Single(), leaving);
        shutdown.Cancel();
        await stopped;
    }

    [Fact]
    public async Task Instance_drains_although_its_deregistration_fails()
    {
        var clock = new RecordingClock();
        var drainTime = TimeSpan.FromMilliseconds(7);
        await using var gateway = await Gateway.StartAsync(Agent);
        var builder = Applications.Builder(Agent);
        builder.Configuration["Praetor:Address"] = $"{gateway.Address}";
        builder.Services.AddPraetorClient(it => it.TimeProvider = clock);
        await using var app = await StartAsync(builder, "draining", it => it.DrainTime = drainTime);
        gateway.Fault = _ => Gateway.Respond(502, "");
        await app.StopAsync();
        Assert.Contains(drainTime, clock.Delays);
    }

    [Fact]
    public async Task Tag_and_scheme_select_instances()
    {
        var builder = Applications.Builder(Agent);
        builder.Configuration["Praetor:Service:Tags:0"] = "v2";
        await using var app = await StartAsync(builder, "tagged");
        await RespondsAsync(app, "http://_v2.tagged", app);
        await RespondsAsync(app, "https+http://tagged.service.consul", app);
        foreach (
            var other in new[]
            {
                "http://_v1.tagged",
                "https://tagged",
                "http://tagged.example.com",
                "http://tagged:81",
            }
        )
        {
            Assert.DoesNotContain(
                await ResolveAsync(app, other),
                it => it.Contains("127.0.0.1", StringComparison.Ordinal)
            );
        }
    }

    [Fact]
    public async Task Application_starts_without_an_agent_and_outlasts_its_loss()
    {
        await using var own = new AgentProcess();
        var builder = Applications.Builder(own);
        builder.Configuration["Praetor:Service:HeartbeatInterval"] = "00:00:00.3";
        await using var app = await StartAsync(builder, "early");
        await own.InitializeAsync();
        await RespondsAsync(app, "http://early", app);
        // Without a check, so that a late heartbeat cannot be the last thing that the caller learns.
        await own.Client.Agent.RegisterServiceAsync(new() { Name = "steady", Port = new Uri(app.Urls.Single()).Port });
        await RespondsAsync(app, "http://steady", app);

        await own.KillAsync();
        await RespondsAsync(app, "http://steady", app);
        // This name gets a new provider, as a name does that was not called for a while.
        await RespondsAsync(app, "http://steady.service.consul", app);

        await own.InitializeAsync();
        await Eventually.TrueAsync(async () => (await own.Client.Health.ListInstancesAsync("early")).Value.Count == 1);
    }

    [Fact]
    public async Task Upstream_is_called_at_the_port_of_the_sidecar()
    {
        await using var app = await StartAsync(
            Applications.Builder(Agent),
            "meshed",
            it => it.Upstreams["billing"] = 9191
        );
        var query = new HealthInstancesOptions
        {
            Filter = "Service.Proxy.Upstreams is not empty and Service.Address == ``",
        };
        await Eventually.TrueAsync(async () =>
            (await Agent.Client.Health.ListInstancesAsync("meshed-sidecar-proxy", query)).Value.Count == 1
        );
        Assert.Equal(["http://127.0.0.1:9191"], await ResolveAsync(app, "http://billing"));
    }

    // microsoft/aspire#4605 and #16831
    [Theory]
    [InlineData("http", "behind")]
    [InlineData("https+http", "later")]
    public async Task Yarp_finds_a_service_that_starts_later_and_sends_its_host(string scheme, string name)
    {
        await using var proxy = await ProxyAsync($"{scheme}://{name}");
        await using var app = await StartAsync(name);
        await RespondsAsync(proxy, $"{proxy.Urls.Single()}/host", app);
    }

    // microsoft/aspire#1158
    [Fact]
    public async Task Rest_and_grpc_on_two_plain_ports_are_two_services()
    {
        var (health, port) = (new HealthServiceImpl(), Ports.Free());
        health.SetStatus("", HealthCheckResponse.Types.ServingStatus.Serving);
        var builder = BuilderWithGrpcPort(port);
        builder.AddPraetor("rest").AddPraetor("rpc", it => it.Port = port).Services.AddSingleton(health).AddGrpc();
        builder.Services.AddGrpcClient<Health.HealthClient>(it => it.Address = new("http://rpc"));
        await using var app = builder.Build();
        app.MapGet("/", () => "rest");
        app.MapGrpcService<HealthServiceImpl>();
        await app.StartAsync();
        await Eventually.TrueAsync(async () => await CountAsync("rest") + await CountAsync("rpc") == 2);
        Assert.Equal("rest", await GetAsync(app, "http://rest"));
        Assert.Equal(
            HealthCheckResponse.Types.ServingStatus.Serving,
            (await app.Services.GetRequiredService<Health.HealthClient>().CheckAsync(new())).Status
        );
    }

    [Fact]
    public async Task Second_service_without_a_port_does_not_start_if_there_are_two_ports()
    {
        var builder = BuilderWithGrpcPort(Ports.Free());
        builder.AddPraetor("first").AddPraetor("second");
        await using var app = builder.Build();
        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() => app.StartAsync());
        Assert.Contains("Set Port in the options of second", failure.Message);
    }

    private WebApplicationBuilder BuilderWithGrpcPort(int port)
    {
        var builder = Applications.Builder(Agent);
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            // This is the order of the endpoints Grpc and Http in appsettings.json, whose keys are sorted.
            kestrel.Listen(IPAddress.Loopback, port, it => it.Protocols = HttpProtocols.Http2);
            kestrel.Listen(IPAddress.Loopback, 0);
        });
        return builder;
    }

    private static async Task<WebApplication> StartAsync(
        WebApplicationBuilder builder,
        string name,
        Action<PraetorServiceOptions>? configure = null
    )
    {
        builder.AddPraetor(name, configure);
        var app = builder.Build();
        app.MapGet("/", () => app.Urls.Single());
        await app.StartAsync();
        return app;
    }

    private sealed class RecordingClock : TimeProvider
    {
        public ConcurrentQueue<TimeSpan> Delays { get; } = new();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Delays.Enqueue(dueTime);
            return base.CreateTimer(callback, state, dueTime, period);
        }
    }
}
