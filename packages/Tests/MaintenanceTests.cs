using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Praetor.Packages.Tests;

/// <summary>
/// Which of several agents has a registration. The two agents are separate clusters, because these tests look only at
/// the registration. The sample shop has a test with real traffic in one cluster.
/// </summary>
public sealed class MaintenanceTests : IAsyncLifetime
{
    private const string Id = "orders-1";

    private readonly AgentProcess[] _agents =
    [
        new() { Configuration = "node_name = \"n0\"" },
        new() { Configuration = "node_name = \"n1\"" },
    ];
    private Gateway[] _gateways = [];

    public async ValueTask InitializeAsync()
    {
        await Task.WhenAll(_agents.Select(it => it.InitializeAsync().AsTask()));
        _gateways = await Task.WhenAll(_agents.Select(it => Gateway.StartAsync(it)));
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_gateways.Select(it => it.DisposeAsync().AsTask()));
        await Task.WhenAll(_agents.Select(it => it.DisposeAsync().AsTask()));
    }

    // All 32 instances choose the same agent in one of two billion runs.
    [Fact]
    public async Task Instances_spread_over_the_agents_and_choose_the_same_agent_after_a_restart()
    {
        var first = await RunAsync();
        Assert.All(first, Assert.NotEmpty);
        Assert.Equal(first, await RunAsync());

        async Task<string[][]> RunAsync()
        {
            var builder = CreateBuilder(_gateways);
            foreach (var number in Enumerable.Range(0, 32))
            {
                builder.AddPraetor($"s{number}", it => (it.Port, it.DrainTime) = (80, TimeSpan.Zero));
            }

            await using var app = builder.Build();
            await app.StartAsync();
            await Eventually.TrueAsync(async () => (await ListAsync()).Sum(it => it.Length) == 32);
            var registered = await ListAsync();
            await app.StopAsync();
            return registered;
        }
    }

    [Fact]
    public async Task Registration_leaves_a_node_that_is_in_maintenance_or_critical_in_the_catalog()
    {
        await using var app = await StartAsync(_gateways);
        var first = await FindAsync();
        await _agents[first].Client.Agent.SetNodeMaintenanceAsync(true);
        await Eventually.TrueAsync(async () => await FindAsync() != first);

        // Only the servers know that a node has failed in the gossip pool.
        await _agents[first].Client.Agent.SetNodeMaintenanceAsync(false);
        var failed = $$"""[{"Node":"n{{1 - first}}","CheckID":"serfHealth","Status":"critical"}]""";
        _gateways[1 - first].Fault = it => it.Path == "/v1/health/state/critical" ? Gateway.Respond(200, failed) : null;
        await Eventually.TrueAsync(async () => await FindAsync() == first);
    }

    // With a token that may not read nodes, the list of critical checks is empty.
    [Theory]
    [InlineData("[]")]
    [InlineData("""[{"Node":"n0","Status":"critical"},{"Node":"n1","Status":"critical"}]""")]
    public async Task Registration_does_not_keep_moving_when_all_nodes_are_in_maintenance(string critical)
    {
        foreach (var (agent, gateway) in _agents.Zip(_gateways))
        {
            await agent.Client.Agent.SetNodeMaintenanceAsync(true);
            gateway.Fault = it => it.Path == "/v1/health/state/critical" ? Gateway.Respond(200, critical) : null;
        }

        await using var app = await StartAsync(_gateways);
        await Eventually.TrueAsync(async () => await CountMovesAsync() is not "0");
        await WaitForHeartbeatsAsync();
        Assert.Equal("1", await CountMovesAsync());

        async Task<string> CountMovesAsync() =>
            (await _agents[await FindAsync()].Client.Agent.GetServiceAsync(Id)).Value?.Meta["praetor-moves"] ?? "0";
    }

    /// <summary>Bug: the instance moved to the other agent, where it was passing again.</summary>
    [Fact]
    public async Task Instance_in_maintenance_stays_at_an_agent_that_is_unreachable()
    {
        await using var app = await StartAsync(_gateways);
        var first = await FindAsync();
        await _agents[first].Client.Agent.SetServiceMaintenanceAsync(Id, true);
        await WaitForHeartbeatsAsync();

        _gateways[first].Fault = _ => Gateway.Respond(502, "");
        await _gateways[first].FaultsAsync(4);

        Assert.Empty((await ListAsync())[1 - first]);
    }

    [Theory]
    [InlineData("single address")]
    [InlineData("service maintenance")]
    public async Task Instance_that_an_operator_has_taken_out_stays_out(string reason)
    {
        await using var app = await StartAsync(reason is "single address" ? _gateways[..1] : _gateways);
        var first = await FindAsync();
        var agent = _agents[first].Client.Agent;
        await agent.SetServiceMaintenanceAsync(Id, reason is "service maintenance");
        await agent.SetNodeMaintenanceAsync(true);

        await WaitForHeartbeatsAsync();
        Assert.Equal(first, await FindAsync());
        Assert.Contains((await agent.GetServiceHealthAsync(Id)).Value!.Checks, it => it.CheckId == "_node_maintenance");
    }

    private WebApplicationBuilder CreateBuilder(Gateway[] gateways)
    {
        var builder = Applications.Builder(_agents[0]);
        builder.Configuration["Praetor:Address"] = string.Join(',', gateways.Select(it => it.Address));
        return builder;
    }

    private async Task<WebApplication> StartAsync(Gateway[] gateways)
    {
        var builder = CreateBuilder(gateways);
        builder.AddPraetor("orders", it => (it.Id, it.HeartbeatInterval) = (Id, TimeSpan.FromMilliseconds(200)));
        var app = builder.Build();
        await app.StartAsync();
        return app;
    }

    private Task<string[][]> ListAsync() =>
        Task.WhenAll(
            _agents.Select(async it => (await it.Client.Agent.ListServicesAsync()).Value.Keys.Order().ToArray())
        );

    /// <summary>Waits until exactly one agent has the instance, and returns the position of that agent.</summary>
    private async Task<int> FindAsync()
    {
        string[][] registered = [];
        await Eventually.TrueAsync(async () => (registered = await ListAsync()).Sum(it => it.Length) == 1);
        return Array.FindIndex(registered, it => it.Length == 1);
    }

    private Task WaitForHeartbeatsAsync()
    {
        var heartbeats = 0;
        foreach (var gateway in _gateways)
        {
            var fault = gateway.Fault;
            gateway.Fault = it =>
            {
                Interlocked.Add(ref heartbeats, it.Path.StartsWithSegments("/v1/agent/check/update") ? 1 : 0);
                return fault(it);
            };
        }

        return Eventually.TrueAsync(() => heartbeats >= 4);
    }
}
