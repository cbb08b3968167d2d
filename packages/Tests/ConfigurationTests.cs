using System.Collections.Concurrent;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Praetor.Packages.Tests;

public sealed class ConfigurationTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    [Fact]
    public async Task Option_follows_its_key_through_a_bad_value_and_a_deletion()
    {
        const string Key = "shop/prices/discount";
        var (keys, errors) = (agent.Client.KeyValue, new ConcurrentQueue<Exception>());
        await keys.PutStringAsync(Key, "5");
        await keys.PutStringAsync("shop/name", "Shop");
        var builder = Applications.Builder(agent);
        builder.Configuration.AddPraetor(
            "shop",
            it => (it.OnError, it.LoadTimeout) = (errors.Enqueue, Eventually.Limit)
        );
        builder.Services.Configure<Prices>(builder.Configuration.GetSection("Prices"));
        await using var app = builder.Build();
        var monitor = app.Services.GetRequiredService<IOptionsMonitor<Prices>>();
        var prices = monitor.CurrentValue;
        using var listening = monitor.OnChange(it => prices = it);
        Assert.Equal(5, prices.Discount);

        await keys.PutStringAsync(Key, "much");
        await Eventually.TrueAsync(() => !errors.IsEmpty);
        await keys.PutStringAsync(Key, "7");
        await Eventually.TrueAsync(() => prices.Discount == 7);
        await keys.DeleteAsync(Key);
        await Eventually.TrueAsync(() => prices.Discount == 0);
    }

    [Fact]
    public async Task Start_without_an_agent_takes_the_last_good_copy()
    {
        var file = Path.GetTempFileName();
        await using var away = new AgentProcess();
        Assert.Throws<InvalidOperationException>(() => Load(away));
        await agent.Client.KeyValue.PutStringAsync("copy/color", "blue");
        Load(agent).Dispose();
        Assert.True(
            OperatingSystem.IsWindows()
                || File.GetUnixFileMode(file) == (UnixFileMode.UserRead | UnixFileMode.UserWrite)
        );

        using var configuration = Load(away);
        Assert.Equal("blue", configuration["Color"]);
        await away.InitializeAsync();
        await away.Client.KeyValue.PutStringAsync("copy/color", "red");
        await Eventually.TrueAsync(() => File.ReadAllText(file).Contains("red", StringComparison.Ordinal));
        Assert.Equal("red", configuration["Color"]);
        File.Delete(file);

        ConfigurationManager Load(AgentProcess from)
        {
            var loaded = Applications.Builder(from).Configuration;
            loaded.AddPraetor(
                "copy",
                it =>
                {
                    it.CacheFile = file;
                    it.LoadTimeout = Eventually.Limit;
                    it.OnError = failure => throw failure;
                }
            );
            return loaded;
        }
    }

    private sealed class Prices
    {
        public int Discount { get; set; }
    }
}
