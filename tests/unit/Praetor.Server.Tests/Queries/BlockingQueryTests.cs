using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Model.Kv;
using Praetor.Model.Sessions;
using Praetor.Model.Snapshots;
using Praetor.Server.Tests.Running;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.Queries;

public sealed class BlockingQueryTests
{
    [Fact]
    public async Task Log_says_which_change_made_a_blocking_query_return()
    {
        var log = new LogRecorder();
        await using var server = await RunningServer.StartAsync(log);
        await PutAsync(server, "config/color");
        var first = await server.CallAsync(KvMethods.List, new KeyRequest { Key = "config/" });

        var waiting = server.CallAsync(KvMethods.List, new KeyRequest { Key = "config/", MinQueryIndex = first.Index });
        await PutAsync(server, "other");
        await PutAsync(server, "config/size");
        await waiting;

        var line = Assert.Single(
            log.Lines,
            line => line.Text.Contains("Blocking query returned", StringComparison.Ordinal)
        );
        Assert.Contains("method=KVS.List reason=Changed changed=Kv config/*", line.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Blocking_query_returns_the_current_state_when_it_times_out()
    {
        var log = new LogRecorder();
        await using var server = await RunningServer.StartAsync(log);
        await PutAsync(server, "a");
        var first = await server.CallAsync(KvMethods.Get, new KeyRequest { Key = "a" });
        var request = new KeyRequest
        {
            Key = "a",
            MinQueryIndex = first.Index,
            MaxQueryTime = GoDuration.FromMilliseconds(1),
        };
        var second = await server.CallAsync(KvMethods.Get, request);

        Assert.Equal(first.Index, second.Index);
        Assert.Single(second.Entries!);
        Assert.Contains(log.Lines, line => line.Text.Contains("reason=TimedOut", StringComparison.Ordinal));
    }

    /// <summary>
    /// Bug: after the primary datacenter was rebuilt, ACL replication waited for the old index until its query timed
    /// out.
    /// </summary>
    [Theory]
    [InlineData(true, 1, 1.1)]
    [InlineData(false, 60, 64)]
    public void Query_with_a_future_index_returns_early_only_if_it_sets_ReturnIfIndexIsLower(
        bool returnIfIndexIsLower,
        double secondsMin,
        double secondsMax
    )
    {
        var world = new SimWorld(seed: 1);
        world.Run(
            async () =>
            {
                await using var server = await RunningServer.StartAsync(world, new MemoryDisk());
                await PutAsync(server, "a");
                var request = new KeyRequest
                {
                    Key = "a",
                    MinQueryIndex = 5000,
                    MaxQueryTime = GoDuration.FromSeconds(60),
                    ReturnIfIndexIsLower = returnIfIndexIsLower,
                };
                var began = world.Now;

                await server.CallAsync(KvMethods.Get, request);

                Assert.InRange((world.Now - began).TotalSeconds, secondsMin, secondsMax);
            },
            TimeSpan.FromHours(1)
        );
    }

    /// <summary>
    /// Bug: the restored state has a lower index, so the query went on waiting until its time was over.
    /// </summary>
    [Fact]
    public async Task Blocking_query_returns_the_restored_state_when_a_snapshot_is_restored()
    {
        var log = new LogRecorder();
        await using var server = await RunningServer.StartAsync(log);
        await PutAsync(server, "a");
        var archive = new MemoryStream(await server.SaveAsync());
        await PutAsync(server, "b");
        var first = await server.CallAsync(KvMethods.List, new KeyRequest());
        var waiting = server.CallAsync(KvMethods.List, new KeyRequest { MinQueryIndex = first.Index });
        Assert.False(waiting.IsCompleted);

        var restore = new SnapshotRequest { Op = SnapshotOp.Restore };
        Assert.Null(await server.Snapshots.RestoreAsync(restore, archive, default));

        var restored = await waiting.WaitAsync(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken);
        Assert.True(restored.Index < first.Index);
        Assert.Equal("a", $"{Assert.Single(restored.Entries!).Key}");
        Assert.Contains(
            log.Lines,
            line => line.Text.Contains("reason=Changed changed=the whole store", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Reply_without_results_has_nil_instead_of_an_empty_list()
    {
        await using var server = await RunningServer.StartAsync();

        Assert.Null((await server.CallAsync(KvMethods.List, new())).Entries);
        Assert.Null((await server.CallAsync(KvMethods.ListKeys, new())).Keys);
        Assert.Null((await server.CallAsync(SessionMethods.List, new())).Sessions);
    }

    /// <summary>
    /// Bug: a proxy whose query was between two calls during a restore kept its old entries and intentions for ten
    /// minutes.
    /// </summary>
    [Fact]
    public async Task Query_with_an_index_from_before_a_restore_does_not_wait_for_the_next_change()
    {
        await using var server = await RunningServer.StartAsync();
        await PutAsync(server, "a");
        var archive = new MemoryStream(await server.SaveAsync());
        await PutAsync(server, "b");
        var first = await server.CallAsync(KvMethods.List, new KeyRequest());
        Assert.Null(await server.Snapshots.RestoreAsync(new() { Op = SnapshotOp.Restore }, archive, default));

        var restored = await server
            .CallAsync(KvMethods.List, new KeyRequest { MinQueryIndex = first.Index })
            .WaitAsync(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken);

        Assert.Equal("a", $"{Assert.Single(restored.Entries!).Key}");
    }

    private static Task<bool> PutAsync(RunningServer server, string key) =>
        server.CallAsync(
            KvMethods.Apply,
            new KvsRequest
            {
                Op = KvOp.Set,
                Entry = new DirEntry { Key = key },
            }
        );
}
