using System.Diagnostics;
using Praetor.EndToEnd.Processes;

namespace Shop.Tests;

/// <summary>
/// The shop has no local agent, and lists three servers. An operator works on each server in turn, while customers
/// call both storefronts. The test runs alone, because it starts nine processes.
/// </summary>
[CollectionDefinition(nameof(MaintenanceTests), DisableParallelization = true)]
[Collection(nameof(MaintenanceTests))]
public sealed class MaintenanceTests : IAsyncDisposable
{
    private static readonly string[] Projects = ["Storefront", "Orders", "Worker"];

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory();
    private readonly List<Task<(Exception? Failure, TimeSpan Duration)>> _calls = [];
    private AgentProcess[] _servers = [];
    private ShopProcess[] _shop = [];

    public async ValueTask DisposeAsync()
    {
        Array.ForEach(_shop, it => it.Dispose());
        await Task.WhenAll(_servers.Select(it => it.DisposeAsync().AsTask()));
        _directory.Delete(recursive: true);
    }

    [Fact]
    public async Task At_most_one_of_1000_calls_fails_while_each_node_gets_maintenance_and_a_restart()
    {
        await StartAsync();
        await WaitForInstancesAsync(avoidedNode: "");
        foreach (var front in _shop[..2])
        {
            await Eventually.TrueAsync(async () => await front.GetAsync() is not "");
        }

        var work = MaintainAllAsync();
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        while (!work.IsCompleted && await timer.WaitForNextTickAsync())
        {
            _calls.Add(CallAsync(_shop[_calls.Count % 2]));
        }

        var calls = await Task.WhenAll(_calls);
        var failures = calls.Select(it => it.Failure?.Message).OfType<string>().ToList();
        var summary =
            $"{failures.Count} of {calls.Length} calls failed. The slowest took {calls.Max(it => it.Duration)}.";
        TestContext.Current.TestOutputHelper?.WriteLine(summary);
        Assert.True(failures.Count <= calls.Length / 1000, $"{summary} {string.Join(' ', failures.Distinct())}");
        await work;
    }

    // The test calls this itself, because xunit would not stop the processes after a failure in InitializeAsync.
    private async Task StartAsync()
    {
        int[] gossip = [Ports.Free(), Ports.Free(), Ports.Free()];
        _servers =
        [
            .. gossip.Select(
                (port, number) =>
                    new AgentProcess
                    {
                        Mode = "-server",
                        Configuration = $$"""
                            node_name = "s{{number}}"
                            data_dir = "{{_directory.FullName}}/{{number}}"
                            bind_addr = "127.0.0.1"
                            bootstrap_expect = 3
                            retry_join = [{{string.Join(", ", gossip.Select(it => $"\"127.0.0.1:{it}\""))}}]
                            retry_interval = "1s"
                            ports { server = {{Ports.Free()}}, serf_lan = {{port}} }
                            """,
                    }
            ),
        ];
        await Task.WhenAll(_servers.Select(it => it.InitializeAsync().AsTask()));
        await _servers[0].Client.KeyValue.PutStringAsync("shop/Prices/Discount", "0");
        var addresses = string.Join(',', _servers.Select(it => it.Address));
        _shop = [.. Projects.SelectMany(it => new[] { it, it }).Select(it => new ShopProcess(it, addresses))];
    }

    private static async Task<(Exception?, TimeSpan)> CallAsync(ShopProcess front)
    {
        var time = Stopwatch.StartNew();
        return (await Record.ExceptionAsync(front.GetAsync), time.Elapsed);
    }

    private async Task MaintainAllAsync()
    {
        foreach (var (number, server) in _servers.Index())
        {
            await server.Client.Agent.SetNodeMaintenanceAsync(true);
            await WaitForInstancesAsync($"s{number}");
            await WaitForCallsAsync();

            await server.TerminateAsync();
            await WaitForCallsAsync();

            await server.InitializeAsync();
            await server.Client.Agent.SetNodeMaintenanceAsync(false);
            await Eventually.TrueAsync(async () =>
                (await server.Client.Health.ListNodeChecksAsync($"s{number}")).Value.All(it =>
                    it.Status == CheckStatus.Passing
                )
            );
            await WaitForCallsAsync();
        }
    }

    // Nine such steps make more than 2,000 calls.
    private Task WaitForCallsAsync()
    {
        var total = _calls.Count + 250;
        return Eventually.TrueAsync(() => _calls.Count >= total);
    }

    /// <summary>Waits until DNS clients would find both instances of each service too, and no old copy is left.</summary>
    private async Task WaitForInstancesAsync(string avoidedNode)
    {
        foreach (var service in Projects.Select(it => it.ToLowerInvariant()))
        {
            await Eventually.TrueAsync(async () =>
                (await _servers[0].Client.Health.ListInstancesAsync(service)).Value is { Count: 2 } instances
                && instances.All(it => it.Status == CheckStatus.Passing && it.Node.Name != avoidedNode)
            );
        }
    }
}
