using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Primitives;
using Microsoft.Extensions.ServiceDiscovery;
using Microsoft.Extensions.Time.Testing;

namespace Praetor.Packages.Tests;

/// <summary>How long discovery keeps the last instances of a service, because they may be moving.</summary>
public sealed class LastKnownInstanceTests(AgentProcess agent) : ApplicationTests(agent)
{
    [Fact]
    public async Task Calls_of_an_occasional_caller_do_not_restart_the_deadline()
    {
        var clock = new PausedClock();
        await using var caller = await LoseInstanceAsync("occasional", clock);
        await Eventually.TrueAsync(async () =>
        {
            clock.Pause += TimeSpan.FromSeconds(20);
            return await ResolveOnceAsync(caller, "occasional") == 0;
        });
    }

    // The clock stands still during the call, so the provider waits for the agent however slow the host is.
    [Fact]
    public async Task First_call_after_an_idle_time_does_not_go_to_a_deregistered_instance()
    {
        var clock = new FakeTimeProvider();
        await using var caller = await LoseInstanceAsync("idle", clock);
        clock.Advance(TimeSpan.FromSeconds(30));
        Assert.Equal(0, await ResolveOnceAsync(caller, "idle").WaitAsync(Eventually.Limit));
    }

    /// <summary>Returns a caller that has seen an instance that can move, and has not yet seen it disappear.</summary>
    private async Task<WebApplication> LoseInstanceAsync(string name, TimeProvider clock)
    {
        var meta = new Dictionary<string, string> { ["praetor-run"] = "1", ["praetor-moves"] = "0" };
        await Agent.Client.Agent.RegisterServiceAsync(
            new()
            {
                Name = name,
                Port = 81,
                Meta = meta,
            }
        );
        await Eventually.TrueAsync(async () => await CountAsync(name) == 1);
        var caller = await StartCallerAsync(it => it.Services.AddPraetorClient(client => client.TimeProvider = clock));
        await Eventually.TrueAsync(async () => await ResolveOnceAsync(caller, name) == 1);
        await Agent.Client.Agent.DeregisterServiceAsync(name);
        await Eventually.TrueAsync(async () => await CountAsync(name) == 0);
        return caller;
    }

    /// <summary>Counts the endpoints, and then drops the provider, as Microsoft's resolver does when it is idle.</summary>
    private static async Task<int> ResolveOnceAsync(WebApplication caller, string name)
    {
        var factory = caller.Services.GetServices<IServiceEndpointProviderFactory>().First();
        Assert.True(ServiceEndpointQuery.TryParse($"http://{name}", out var query));
        Assert.True(factory.TryCreateProvider(query, out var provider));
        await using (provider)
        {
            var found = new FoundEndpoints();
            await provider.PopulateAsync(found, default);
            return found.Endpoints.Count;
        }
    }

    private sealed class FoundEndpoints : IServiceEndpointBuilder
    {
        public IList<ServiceEndpoint> Endpoints { get; } = [];

        public IFeatureCollection Features { get; } = new FeatureCollection();

        public void AddChangeToken(IChangeToken changeToken) { }
    }
}
