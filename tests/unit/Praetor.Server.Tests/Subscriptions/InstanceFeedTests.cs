using System.Runtime.CompilerServices;
using Praetor.Model.Catalog;
using Praetor.Server.Subscriptions;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.Subscriptions;

public sealed class ServiceFeedsTests
{
    private static readonly NodeService Web = new() { Service = "web" };

    private readonly ServiceFeeds _feeds = new(new StateStore(), memoryBytes: 256 << 20, TimeProvider.System);

    /// <summary>
    /// Bug: a subscriber that read nothing kept every later change in memory, 370 KB for each write of 110 bytes.
    /// </summary>
    [Fact]
    public async Task Stalled_subscriber_is_dropped_when_its_missed_check_updates_exceed_the_size_limit()
    {
        var (stalled, current) = (Enter("web"), Enter("web"));
        var before = new CheckServiceNode { Service = Web, Checks = [.. Enumerable.Repeat(new HealthCheck(), 48_000)] };
        var after = before with { Checks = [.. before.Checks] };

        await ChangeAsync(current, before, after, count: 40);
        Assert.NotNull(stalled.Position);
        await ChangeAsync(current, before, after, count: 10);
        Assert.Null(stalled.Position);
    }

    /// <summary>Bug: changes were counted whatever their size, and for each feed alone.</summary>
    [Fact]
    public async Task Memory_limit_spans_all_feeds_and_drops_stalled_subscribers_but_not_idle_subscribers()
    {
        var (stalled, idle, current) = (Enter("db"), Enter("cache"), Enter("web"));
        _feeds.Changed(
            1,
            default,
            [new(null, new CheckServiceNode { Service = new() { Service = "db" } })],
            whole: null
        );
        var large = new CheckServiceNode { Service = Web with { Tags = [new string('x', 1 << 20)] } };

        await ChangeAsync(current, large, large with { Checks = [] }, count: 20);
        Assert.NotNull(stalled.Position);
        await ChangeAsync(current, large, large with { Service = Web }, count: 10);
        Assert.Null(stalled.Position);
        Assert.NotNull(idle.Position);
    }

    /// <summary>
    /// Bug: the checks of a node were visited for each of its instances, which stopped the application of the log for a
    /// minute.
    /// </summary>
    [Fact]
    public void Checks_that_instances_share_count_once()
    {
        HealthCheck[] before = [.. Enumerable.Range(0, 1000).Select(static _ => new HealthCheck())];
        HealthCheck[] after = [.. before];

        var weight = WriteWeight.Estimate([
            .. before.Select(_ => new RecordWrite<CheckServiceNode>(With(before), With(after))),
        ]);

        Assert.Equal(1000 * (512 + 8), weight);

        static CheckServiceNode With(HealthCheck[] ofNode) => new() { Checks = new JoinedChecks(ofNode, []) };
    }

    [Fact]
    public void One_large_log_entry_drops_no_subscriber()
    {
        var cursor = Enter("web");

        _feeds.Changed(1, default, [new(Huge(), null)], whole: null);
        _feeds.Changed(2, default, [new(Huge(), null)], whole: null);

        Assert.NotNull(cursor.Position);
    }

    [Fact]
    public async Task Snapshot_of_a_stalled_subscriber_is_released()
    {
        var (stalled, current) = (Enter("web"), Enter("web"));
        stalled.Feed.Snapshot = new FeedSnapshot(
            1,
            [new(), new()],
            default,
            stalled.Feed.Newest,
            TimeProvider.System.GetTimestamp()
        );
        stalled.MoveTo(stalled.Feed.Snapshot);
        Assert.NotNull(stalled.TakeInstance());

        await ChangeAsync(current, Huge(), new CheckServiceNode { Service = Web }, count: 3);

        Assert.Null(stalled.TakeInstance());
        Assert.Null(stalled.Position);
        Assert.Null(stalled.Feed.Snapshot);
    }

    /// <summary>Bug: the tags of an instance were encoded once for each of its checks.</summary>
    [Fact]
    public void Tags_that_checks_share_count_once()
    {
        string[] tags = [new('t', 100_000)];
        HealthCheck[] checks = [.. Enumerable.Range(0, 50).Select(_ => new HealthCheck { ServiceTags = tags })];

        Assert.InRange(WriteWeight.Estimate([new(new() { Checks = checks }, null)]), 200_000, 400_000);
    }

    /// <summary>Bug: the newest entry of each idle feed kept its instances, outside of the limit.</summary>
    [Fact]
    public async Task Idle_feed_does_not_keep_an_instance_that_is_gone()
    {
        var (cursor, instance) = Deregister();

        await AdvanceAsync(cursor);
        GC.Collect();

        Assert.False(instance.IsAlive);
        Assert.NotNull(cursor.Position);
    }

    /// <summary>
    /// Bug: its checks did not count, since they were replaced only later, under a name that had no feed.
    /// </summary>
    [Fact]
    public async Task Checks_of_a_removed_instance_count_toward_the_backlog_of_a_stalled_subscriber()
    {
        var (stalled, current) = (Enter("web"), Enter("web"));
        var before = new CheckServiceNode { Service = Web, Checks = [new() { Output = new string('x', 1 << 20) }] };

        await ChangeAsync(current, before, before with { Service = new() { Service = "other" } }, count: 10);

        Assert.Null(stalled.Position);
    }

    [Fact]
    public void Stalled_subscriber_keeps_nothing_of_a_replaced_state()
    {
        var stalled = Enter("web");

        _feeds.Replaced();

        Assert.Null(stalled.Position);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private (FeedCursor Cursor, WeakReference Instance) Deregister()
    {
        var cursor = Enter("web");
        var instance = new CheckServiceNode { Service = Web };
        _feeds.Changed(1, default, [new(instance, null)], whole: null);
        return (cursor, new WeakReference(instance));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static async Task AdvanceAsync(FeedCursor cursor) =>
        Assert.True(cursor.TryMoveTo(await cursor.Position!.Next));

    private static CheckServiceNode Huge() => new() { Service = Web with { Tags = [new string('x', 9 << 20)] } };

    private FeedCursor Enter(string service) =>
        _feeds.Enter(new FeedSubject(IsConnect: false, ServiceKey.Local(service)));

    private async Task ChangeAsync(FeedCursor current, CheckServiceNode before, CheckServiceNode after, int count)
    {
        for (var entry = 0; entry < count; entry++)
        {
            _feeds.Changed(1, default, [new(before, after)], whole: null);
            await AdvanceAsync(current);
        }
    }
}
