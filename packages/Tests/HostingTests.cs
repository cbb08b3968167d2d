using Grpc.Health.V1;
using Grpc.HealthCheck;
using Grpc.Net.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.ServiceDiscovery;
using Praetor.Hosting;
using Yarp.ReverseProxy.Configuration;

namespace Praetor.Packages.Tests;

public sealed class HostingTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    [Fact]
    public async Task Health_checks_are_published_without_their_descriptions()
    {
        var health = HealthStatus.Degraded;
        var builder = Applications.Builder(agent);
        builder.Configuration["Praetor:Service:HeartbeatInterval"] = "00:00:00.3";
        builder.Services.AddHealthChecks().AddCheck("db", () => new(health, "password"));
        await using var app = await StartAsync(builder, "checked");
        await Eventually.TrueAsync(() => HasAsync(CheckStatus.Warning));
        await AnswersAsync(app, "http://checked", app);
        health = HealthStatus.Unhealthy;
        await Eventually.TrueAsync(() => HasAsync(CheckStatus.Critical));
        Assert.DoesNotContain(
            (await agent.Client.Health.ListChecksAsync()).Value,
            it => it.Output.Contains("password", StringComparison.Ordinal)
        );
        await Eventually.TrueAsync(async () =>
            !(await ResolveAsync(app, "http://checked")).Contains(app.Urls.Single())
        );
        health = HealthStatus.Healthy;
        await AnswersAsync(app, "http://checked", app);

        async Task<bool> HasAsync(CheckStatus status) =>
            (await agent.Client.Health.ListInstancesAsync("checked")).Value.Any(it => it.Status == status);
    }

    [Fact]
    public async Task Stopping_instance_still_serves_when_callers_have_dropped_it()
    {
        await using var staying = await StartAsync(Applications.Builder(agent), "orders");
        await using var leaving = await StartAsync(
            Applications.Builder(agent),
            "orders",
            it => it.DrainTime = TimeSpan.FromHours(1)
        );
        await Eventually.TrueAsync(async () => (await ResolveAsync(staying, "http://orders")).Length == 2);
        using var shutdown = new CancellationTokenSource();
        var stopped = leaving.StopAsync(shutdown.Token);
        await Eventually.TrueAsync(async () =>
            (await ResolveAsync(staying, "http://orders")).SequenceEqual(staying.Urls)
        );
        await AnswersAsync(staying, leaving.Urls.Single(), leaving);
        shutdown.Cancel();
        await stopped;
    }

    [Fact]
    public async Task Tag_and_scheme_select_instances()
    {
        var builder = Applications.Builder(agent);
        builder.Configuration["Praetor:Service:Tags:0"] = "v2";
        await using var app = await StartAsync(builder, "tagged");
        await AnswersAsync(app, "http://_v2.tagged", app);
        await AnswersAsync(app, "https+http://tagged.service.consul", app);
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
        await AnswersAsync(app, "http://early", app);
        // Without a check, so that a late heartbeat cannot be the last thing that the caller learns.
        await own.Client.Agent.RegisterServiceAsync(new() { Name = "steady", Port = new Uri(app.Urls.Single()).Port });
        await AnswersAsync(app, "http://steady", app);

        await own.KillAsync();
        await AnswersAsync(app, "http://steady", app);
        // This name gets a new provider, as a name does that was not called for a while.
        await AnswersAsync(app, "http://steady.service.consul", app);

        await own.InitializeAsync();
        await Eventually.TrueAsync(async () => (await own.Client.Health.ListInstancesAsync("early")).Value.Count == 1);
    }

    [Fact]
    public async Task Upstream_is_called_at_the_port_of_the_sidecar()
    {
        await using var app = await StartAsync(
            Applications.Builder(agent),
            "meshed",
            it => it.Upstreams["billing"] = 9191
        );
        var query = new QueryOptions { Filter = "Service.Proxy.Upstreams is not empty" };
        await Eventually.TrueAsync(async () =>
            (await agent.Client.Health.ListInstancesAsync("meshed-sidecar-proxy", null, query)).Value.Count == 1
        );
        Assert.Equal(["http://127.0.0.1:9191"], await ResolveAsync(app, "http://billing"));
    }

    [Fact]
    public async Task Yarp_finds_a_service_that_starts_later()
    {
        var builder = Applications.Builder(agent);
        var destinations = new Dictionary<string, DestinationConfig> { ["all"] = new() { Address = "http://behind" } };
        builder
            .Services.AddReverseProxy()
            .LoadFromMemory(
                [
                    new()
                    {
                        RouteId = "r",
                        ClusterId = "c",
                        Match = new() { Path = "/" },
                    },
                ],
                [new() { ClusterId = "c", Destinations = destinations }]
            )
            .AddServiceDiscoveryDestinationResolver();
        builder.AddPraetorServiceDiscovery();
        await using var proxy = builder.Build();
        proxy.MapReverseProxy();
        await proxy.StartAsync();
        await using var behind = await StartAsync(Applications.Builder(agent), "behind");
        await AnswersAsync(proxy, proxy.Urls.Single(), behind);
    }

    [Fact]
    public async Task Grpc_finds_a_service()
    {
        var health = new HealthServiceImpl();
        health.SetStatus("", HealthCheckResponse.Types.ServingStatus.Serving);
        var builder = Applications.Builder(agent);
        builder.Configuration["Kestrel:EndpointDefaults:Protocols"] = "Http2";
        builder.AddPraetor("rpc").Services.AddSingleton(health).AddGrpc();
        await using var app = builder.Build();
        app.MapGrpcService<HealthServiceImpl>();
        await app.StartAsync();
        await Eventually.TrueAsync(async () => (await ResolveAsync(app, "http://rpc")).SequenceEqual(app.Urls));
        using var channel = GrpcChannel.ForAddress(
            "http://rpc",
            new() { HttpClient = app.Services.GetRequiredService<HttpClient>() }
        );
        Assert.Equal(
            HealthCheckResponse.Types.ServingStatus.Serving,
            (await new Health.HealthClient(channel).CheckAsync(new())).Status
        );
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

    private static Task AnswersAsync(WebApplication caller, string address, WebApplication callee) =>
        Eventually.TrueAsync(
            async () =>
                await caller.Services.GetRequiredService<HttpClient>().GetStringAsync(address) == callee.Urls.Single(),
            address
        );

    private static async Task<string[]> ResolveAsync(WebApplication app, string name)
    {
        var found = await app.Services.GetRequiredService<ServiceEndpointResolver>().GetEndpointsAsync(name, default);
        return [.. found.Endpoints.Select(it => $"{it}".TrimEnd('/'))];
    }
}
