using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Praetor.Packages.Tests;

/// <summary>A mistake is reported as a mistake, and ordinary use has no surprising effect.</summary>
public sealed class MistakeTests(AgentProcess agent) : ApplicationTests(agent)
{
    private PraetorClient Client => Agent.Client;

    [Fact]
    public async Task Rejected_request_is_not_transient()
    {
        var failure = await Assert.ThrowsAsync<PraetorException>(() =>
            Client.Acl.CreatePolicyAsync(new() { Name = "global-management" })
        );
        Assert.False(failure.IsTransient);
    }

    [Fact]
    public async Task Watch_with_a_misspelled_filter_throws()
    {
        using var limit = new CancellationTokenSource(Eventually.Limit);
        var watch = Client.WatchServiceAsync(
            "consul",
            new() { Query = new HealthInstancesOptions { Filter = "Nod == 1" } },
            limit.Token
        );
        await Assert.ThrowsAsync<PraetorException>(async () => await watch.FirstAsync());
    }

    [Theory]
    [InlineData(200, "[1]")]
    [InlineData(404, "")]
    public async Task Unreadable_response_or_missing_endpoint_is_not_an_unreachable_agent(int status, string text)
    {
        await using var gateway = await Gateway.StartAsync(Agent);
        gateway.Fault = _ => Gateway.Respond(status, text);
        using var client = new PraetorClient(new() { Addresses = { gateway.Address } });
        Assert.False((await Assert.ThrowsAsync<PraetorException>(() => client.Peerings.ListAsync())).IsTransient);
    }

    [Fact]
    public async Task Paused_holder_learns_from_the_clock_that_its_lease_has_expired()
    {
        var clock = new PausedClock();
        using var client = new PraetorClient(
            new()
            {
                Addresses = { Agent.Address },
                Token = AgentProcess.RootToken,
                TimeProvider = clock,
            }
        );
        await using var lease = await client.Locks.AcquireAsync("paused", new() { SessionTtl = TimeSpan.FromHours(1) });
        Assert.True(lease.IsHeld);

        clock.Pause = TimeSpan.FromHours(1);
        Assert.False(lease.IsHeld);
    }

    [Fact]
    public async Task Conditional_write_of_an_entry_keeps_its_flags()
    {
        await Client.KeyValue.PutAsync("flagged", default, new() { Flags = 42 });
        var entry = (await Client.KeyValue.GetAsync("flagged")).Value!;
        Assert.True(await Client.KeyValue.TryPutAsync(entry));
        Assert.Equal(42ul, (await Client.KeyValue.GetAsync("flagged")).Value?.Flags);
    }

    [Fact]
    public void Timeout_without_a_unit_is_rejected()
    {
        var settings = new ConfigurationBuilder().AddCommandLine(["--Praetor:Timeout=30"]).Build();
        Assert.Throws<FormatException>(() => new PraetorClientOptions().Load(settings));
    }

    [Fact]
    public async Task Null_argument_is_named()
    {
        await Assert.ThrowsAsync<ArgumentNullException>("entry", () => Client.ConfigEntries.PutAsync(null!));
        await Assert.ThrowsAsync<ArgumentNullException>("policy", () => Client.Acl.CreatePolicyAsync(null!));
        await Assert.ThrowsAsync<ArgumentNullException>("source", () => Client.Intentions.DeleteAsync(null!, "b"));
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Metadata_keys_can_differ_only_in_case()
    {
        var meta = new Dictionary<string, string> { ["Owner"] = "a", ["owner"] = "b" };
        await Client.ConfigEntries.PutAsync(new ServiceDefaultsEntry { Name = "owned", Meta = meta });
        var json = (await Client.ConfigEntries.GetAsync<ServiceDefaultsEntry>("owned")).Value?.ToJson();
        Assert.Equal("a", (string?)json?["Meta"]?["Owner"]);
    }

    [Fact]
    public async Task Fake_clock_of_the_application_does_not_stop_a_watch()
    {
        await using var app = await StartCallerAsync(it =>
            it.Services.AddSingleton<TimeProvider>(new FakeTimeProvider())
        );
        var client = app.Services.GetRequiredService<PraetorClient>();
        using var limit = new CancellationTokenSource(Eventually.Limit);
        await using var watch = client.WatchKeyAsync("ticking", null, limit.Token).GetAsyncEnumerator();
        await watch.MoveNextAsync();
        await Client.KeyValue.PutStringAsync("ticking", "1");
        Assert.True(await watch.MoveNextAsync());
    }
}
