using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Praetor.Packages.Tests;

/// <summary>A proxy in front of an agent, which a test lets hang or respond by itself.</summary>
internal sealed class Gateway : IAsyncDisposable
{
    private readonly WebApplication _app;
    private int _faults;

    private Gateway(WebApplication app) => _app = app;

    public Uri Address => new(_app.Urls.Single());

    /// <summary>The response instead of the agent's; null forwards.</summary>
    public Func<HttpRequest, RequestDelegate?> Fault { get; set; } = _ => null;

    /// <summary>If false, the agent appears to lack the endpoint, as Consul does.</summary>
    public bool HasChangeStream { get; set; } = true;

    public static async Task<Gateway> StartAsync(AgentProcess agent, string address = "127.0.0.1")
    {
        var builder = Applications.Builder(agent);
        builder.Configuration["urls"] = $"http://{address}:0";
        builder.Services.AddHttpForwarder();
        var gateway = new Gateway(builder.Build());
        gateway._app.Use(gateway.RespondAsync);
        gateway._app.MapForwarder("/{**all}", $"{agent.Address}");
        await gateway._app.StartAsync();
        return gateway;
    }

    public static Task HangAsync(HttpContext context) => Task.Delay(Timeout.Infinite, context.RequestAborted);

    public static RequestDelegate Respond(int status, string text, string? index = null) =>
        context =>
        {
            context.Response.Headers["X-Consul-Index"] = index;
            return Results.Text(text, statusCode: status).ExecuteAsync(context);
        };

    /// <summary>Waits for this many more faults.</summary>
    public Task FaultsAsync(int count)
    {
        var total = _faults + count;
        return Eventually.TrueAsync(() => _faults >= total);
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private Task RespondAsync(HttpContext context, RequestDelegate forward)
    {
        if (!HasChangeStream && context.Request.Path == "/v1/praetor/watch")
        {
            return Respond(404, "")(context);
        }

        var fault = Fault(context.Request);
        Interlocked.Add(ref _faults, fault is null ? 0 : 1);
        return (fault ?? forward)(context);
    }
}
