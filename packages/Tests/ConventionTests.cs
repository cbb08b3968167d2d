using System.Diagnostics.Metrics;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.Metrics.Testing;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Praetor.Packages.Tests;

/// <summary>What users expect of a .NET library.</summary>
public sealed class ConventionTests(AgentProcess agent) : ApplicationTests(agent)
{
    [Fact]
    public async Task Service_collection_of_an_older_host_registers_the_application()
    {
        using var host = new HostBuilder()
            .ConfigureAppConfiguration(it => it.AddCommandLine(Applications.Arguments(Agent)))
            .ConfigureServices(it => it.AddPraetor("older", options => options.DrainTime = TimeSpan.Zero))
            .Build();
        await host.StartAsync();
        await Eventually.TrueAsync(async () => await CountAsync("older") == 1);
        await host.StopAsync();
    }

    [Fact]
    public async Task Named_client_has_its_own_address_and_token()
    {
        var builder = Applications.Builder(Agent);
        builder.Configuration["Praetor:Clients:east:Address"] = $"{Agent.Address}";
        builder.Services.AddPraetorClient();
        builder.Services.AddPraetorClient("east");
        builder.Services.AddPraetorClient("west");
        await using var app = builder.Build();
        await app.Services.GetRequiredService<PraetorClient>().KeyValue.PutStringAsync("named", "1");
        var east = app.Services.GetRequiredKeyedService<PraetorClient>("east");
        await Assert.ThrowsAsync<PraetorDeniedException>(() => east.KeyValue.PutStringAsync("named", "2"));
        Assert.Same(east.Locks, app.Services.GetRequiredKeyedService<LockClient>("east"));
        var failure = Assert.Throws<InvalidOperationException>(() =>
            app.Services.GetRequiredKeyedService<PraetorClient>("west")
        );
        Assert.Contains("Praetor:Clients:west:Address", failure.Message);
    }

    [Theory]
    [InlineData("disabled")]
    [InlineData("tested")]
    public async Task Application_does_not_register_when_it_is_disabled_or_under_a_test_server(string name)
    {
        await using var gateway = await Gateway.StartAsync(Agent);
        var requests = 0;
        gateway.Fault = _ =>
        {
            Interlocked.Increment(ref requests);
            return null;
        };
        var builder = Applications.Builder(Agent);
        builder.Configuration["Praetor:Address"] = $"{gateway.Address}";
        if (name == "tested")
        {
            builder.WebHost.UseTestServer();
        }
        else
        {
            builder.Configuration["Praetor:Enabled"] = "false";
            builder.Configuration.AddPraetor("missing");
        }

        builder.AddPraetor(name);
        await using var app = builder.Build();
        await app.StartAsync();
        if (name == "disabled")
        {
            await ResolveAsync(app, "http://orders");
        }

        // A registered application would deregister itself here, and the stop waits for that.
        await app.StopAsync();
        Assert.Equal(0, requests);
    }

    [Fact]
    public async Task Lease_expires_by_the_time_provider_and_is_reported_in_logs_and_metrics()
    {
        var clock = new FakeTimeProvider();
        await using var gateway = await Gateway.StartAsync(Agent);
        await using var app = await StartCallerAsync(it =>
        {
            it.Configuration["Praetor:Address"] = $"{gateway.Address}";
            it.Services.AddPraetorClient(options => options.TimeProvider = clock);
        });
        var meters = app.Services.GetRequiredService<IMeterFactory>();
        using var lost = new MetricCollector<long>(meters, PraetorClient.Name, "praetor.client.leases.lost");
        using var requests = new MetricCollector<double>(meters, PraetorClient.Name, "praetor.client.request.duration");
        var lease = await app
            .Services.GetRequiredService<LockClient>()
            .AcquireAsync("clock", new() { SessionTtl = TimeSpan.FromHours(1) });
        gateway.Fault = _ => Gateway.Respond(502, "");

        clock.Advance(TimeSpan.FromMinutes(59));
        Assert.False(lease.Lost.IsCancellationRequested);
        clock.Advance(TimeSpan.FromMinutes(1));
        Assert.True(lease.Lost.IsCancellationRequested);
        Assert.Equal(1, lost.GetMeasurementSnapshot().Sum(it => it.Value));
        Assert.Contains(requests.GetMeasurementSnapshot(), it => it.Tags["url.template"] is "/v1/txn");
        Assert.Contains(
            app.Services.GetFakeLogCollector().GetSnapshot(),
            it =>
                it.Level == LogLevel.Warning && it.Message.Contains("lost a lock: key=clock", StringComparison.Ordinal)
        );
    }
}
