using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.ServiceDiscovery;
using Yarp.ReverseProxy.Configuration;

namespace Praetor.Packages.Tests;

/// <summary>
/// Starts applications and calls them. A comment such as <c>Ocelot#350</c> above a test names the public report that it
/// comes from.
/// </summary>
public abstract class ApplicationTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    protected AgentProcess Agent => agent;

    protected async Task<WebApplication> StartAsync(string name, Action<WebApplicationBuilder>? configure = null)
    {
        var builder = Applications.Builder(agent);
        builder.AddPraetor(name);
        configure?.Invoke(builder);
        var app = builder.Build();
        app.MapGet("/", () => app.Urls.Last());
        app.MapGet("/host", (HttpRequest request) => $"http://{request.Host}");
        await app.StartAsync();
        await Eventually.TrueAsync(async () => await CountAsync(name) > 0);
        return app;
    }

    /// <summary>Starts an application that is not registered, and collects its log.</summary>
    protected async Task<WebApplication> StartCallerAsync(Action<WebApplicationBuilder>? configure = null)
    {
        var builder = Applications.Builder(agent);
        builder.AddPraetorServiceDiscovery().Services.AddFakeLogging();
        configure?.Invoke(builder);
        var app = builder.Build();
        await app.StartAsync();
        return app;
    }

    protected async Task<WebApplication> ProxyAsync(
        string address,
        Action<WebApplicationBuilder>? configure = null,
        string? host = null
    )
    {
        var builder = Applications.Builder(agent);
        var destinations = new Dictionary<string, DestinationConfig>
        {
            ["all"] = new() { Address = address, Host = host },
        };
        builder
            .Services.AddReverseProxy()
            .LoadFromMemory(
                [
                    new()
                    {
                        RouteId = "r",
                        ClusterId = "c",
                        Match = new() { Path = "/{**all}" },
                    },
                ],
                [new() { ClusterId = "c", Destinations = destinations }]
            )
            .AddServiceDiscoveryDestinationResolver();
        builder.AddPraetorServiceDiscovery();
        configure?.Invoke(builder);
        var proxy = builder.Build();
        proxy.MapReverseProxy();
        await proxy.StartAsync();
        return proxy;
    }

    protected async Task<int> CountAsync(string name) =>
        (await agent.Client.Health.ListInstancesAsync(name)).Value.Count;

    protected Task RegisterAsync(string name, WebApplication app) =>
        agent.Client.Agent.RegisterServiceAsync(new() { Name = name, Port = new Uri(app.Urls.Last()).Port });

    protected static Task<string> GetAsync(WebApplication app, string address) =>
        app.Services.GetRequiredService<HttpClient>().GetStringAsync(address);

    protected static Task RespondsAsync(WebApplication caller, string address, WebApplication callee) =>
        Eventually.TrueAsync(async () => await GetAsync(caller, address) == callee.Urls.Last(), address);

    protected static async Task<string[]> ResolveAsync(WebApplication app, string name)
    {
        var found = await app.Services.GetRequiredService<ServiceEndpointResolver>().GetEndpointsAsync(name, default);
        return [.. found.Endpoints.Select(it => $"{it}".TrimEnd('/'))];
    }
}
