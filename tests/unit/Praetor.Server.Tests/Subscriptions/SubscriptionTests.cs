using System.Net;
using System.Runtime.CompilerServices;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;
using Praetor.Model.Subscriptions;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Subscriptions;

public sealed class SubscriptionTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    [Fact]
    public async Task Every_log_entry_is_an_event_of_its_own_also_for_a_slow_subscriber()
    {
        await using var server = await RunningServer.StartAsync();
        await using var events = Subscribe(server, "web");
        Assert.IsType<SnapshotEnd>(await NextAsync(events));
        for (var i = 0; i < 50; i++)
        {
            await server.RegisterAsync($"n{i}", "web");
            await server.RegisterAsync($"m{i}", "other");
        }

        var last = 0UL;
        for (var i = 0; i < 50; i++)
        {
            var change = Assert.IsType<InstancesChanged>(await NextAsync(events));
            Assert.Equal($"n{i}", Assert.Single(change.Changes).Instance.Node?.Name);
            Assert.True(change.Index > last);
            last = change.Index;
        }

        var blocking = await server.CallAsync(
            HealthMethods.ServiceNodes,
            new ServiceSpecificRequest { ServiceName = "web" }
        );
        Assert.Equal(blocking.Index, last);
    }

    [Fact]
    public async Task Connect_subscription_removes_a_proxy_when_its_destination_service_changes()
    {
        await using var server = await RunningServer.StartAsync();
        await using var events = Subscribe(server, "web", SubscriptionTopic.ServiceHealthConnect);
        Assert.IsType<SnapshotEnd>(await NextAsync(events));
        await RegisterProxyAsync(server, "web");
        await RegisterProxyAsync(server, "api");

        var came = Assert.IsType<InstancesChanged>(await NextAsync(events));
        var went = Assert.IsType<InstancesChanged>(await NextAsync(events));
        Assert.False(Assert.Single(came.Changes).IsGone);
        Assert.True(Assert.Single(went.Changes).IsGone);
    }

    [Fact]
    public async Task Subscription_resumes_at_the_latest_index_without_a_snapshot_if_the_service_has_a_subscriber()
    {
        await using var server = await RunningServer.StartAsync();
        await using var other = Subscribe(server, "web");
        Assert.IsType<SnapshotEnd>(await NextAsync(other));
        await server.RegisterAsync("n1", "web");
        var last = Assert.IsType<InstancesChanged>(await NextAsync(other)).Index;

        await using var continued = Subscribe(server, "web", index: last);
        var next = NextAsync(continued);
        await server.RegisterAsync("n2", "web");
        var change = Assert.IsType<InstancesChanged>(await next);
        Assert.Equal("n2", Assert.Single(change.Changes).Instance.Node?.Name);

        await using var older = Subscribe(server, "web", index: last);
        Assert.IsType<SnapshotBegin>(await NextAsync(older));
    }

    [Fact]
    public async Task Subscription_ends_when_the_state_is_restored_and_the_next_one_has_the_restored_instances()
    {
        await using var server = await RunningServer.StartAsync();
        await server.RegisterAsync("n1", "web");
        using var saved = new MemoryStream();
        var snapshot = await server.Snapshots.SaveAsync(new SnapshotRequest(), default);
        await snapshot.Value.WriteArchiveAsync(saved, default);
        await snapshot.Value.DisposeAsync();
        await server.RegisterAsync("n2", "web");
        await using var events = Subscribe(server, "web");
        Assert.IsType<InstancesChanged>(await NextAsync(events));
        Assert.IsType<InstancesChanged>(await NextAsync(events));
        Assert.IsType<SnapshotEnd>(await NextAsync(events));

        saved.Position = 0;
        Assert.Null(
            await server.Snapshots.RestoreAsync(new SnapshotRequest { Op = SnapshotOp.Restore }, saved, default)
        );
        Assert.Equal(new SubscriptionEnd(CallStatus.MustReset), await NextAsync(events));
        await using var again = Subscribe(server, "web");
        Assert.IsType<InstancesChanged>(await NextAsync(again));
        Assert.IsType<SnapshotEnd>(await NextAsync(again));
    }

    [Fact]
    public async Task Subscription_for_another_datacenter_does_not_get_the_local_instances()
    {
        await using var server = await RunningServer.StartAsync();
        await server.RegisterAsync("n1", "web");

        await using var local = Subscribe(server, "web", datacenter: "dc1");
        await using var remote = Subscribe(server, "web", datacenter: "dc2");

        Assert.IsType<InstancesChanged>(await NextAsync(local));
        Assert.Equal(CallCode.Unavailable, Assert.IsType<SubscriptionEnd>(await NextAsync(remote)).Status.Code);
    }

    /// <summary>Bug: each subscriber kept the names of its list outside of any budget.</summary>
    [Fact]
    public async Task Client_that_exhausts_the_memory_for_service_lists_does_not_block_other_clients()
    {
        await using var server = await RunningServer.StartAsync(RunningServer.Settings with { MemoryBytes = 64 << 20 });
        for (var i = 0; i < 100; i++)
        {
            await server.RegisterAsync($"n{i}", $"s{i}".PadRight(200, 'x'));
        }

        // A list takes 47 KB, and the budget is 8 MiB.
        var open = new List<IAsyncEnumerator<SubscriptionEvent>>();
        for (var i = 0; i < 200; i++)
        {
            await OpenAsync(IPAddress.Loopback);
        }

        Assert.IsType<NamesChanged>(open[160].Current);
        Assert.Equal(CallCode.ResourceExhausted, Assert.IsType<SubscriptionEnd>(open[^1].Current).Status.Code);
        Assert.IsType<NamesChanged>(await OpenAsync(IPAddress.IPv6Loopback));
        foreach (var events in open)
        {
            await events.DisposeAsync();
        }

        Assert.IsType<NamesChanged>(await OpenAsync(IPAddress.Loopback));
        await open[^1].DisposeAsync();

        Task<SubscriptionEvent> OpenAsync(IPAddress client)
        {
            var request = new SubscribeRequest
            {
                Topic = SubscriptionTopic.ServiceList,
                IsWildcard = true,
                Client = client,
            };
            open.Add(server.Subscriptions.SubscribeAsync(request, CancellationToken.None).GetAsyncEnumerator());
            return NextAsync(open[^1]);
        }
    }

    /// <summary>Bug: each idle subscriber kept its last event, with an instance that was gone.</summary>
    [Fact]
    public async Task Waiting_subscriber_does_not_keep_its_last_event()
    {
        await using var server = await RunningServer.StartAsync();
        await using var events = Subscribe(server, "web");
        Assert.IsType<SnapshotEnd>(await NextAsync(events));
        await server.RegisterAsync("n1", "web");
        await server.RegisterAsync("n2", "other");
        Assert.True(await events.MoveNextAsync());
        var last = TrackCurrent(events);

        var next = NextAsync(events);
        GC.Collect();
        var isKept = last.IsAlive;
        await server.RegisterAsync("n3", "web");
        await next;

        Assert.False(isKept);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference TrackCurrent(IAsyncEnumerator<SubscriptionEvent> events) => new(events.Current);

    private static Task RegisterProxyAsync(RunningServer server, string destination) =>
        server.CallAsync(
            CatalogMethods.Register,
            new RegisterRequest
            {
                Node = "n1",
                Address = "10.0.0.1",
                Service = new NodeService
                {
                    Kind = ServiceKinds.ConnectProxy,
                    Service = "proxy",
                    Port = 1,
                    Proxy = new() { DestinationServiceName = destination },
                },
            }
        );

    internal static IAsyncEnumerator<SubscriptionEvent> Subscribe(
        RunningServer server,
        string service,
        SubscriptionTopic topic = SubscriptionTopic.ServiceHealth,
        ulong index = 0,
        string datacenter = ""
    ) =>
        server
            .Subscriptions.SubscribeAsync(
                new SubscribeRequest
                {
                    Topic = topic,
                    Key = service,
                    Index = index,
                    Datacenter = datacenter,
                },
                CancellationToken.None
            )
            .GetAsyncEnumerator();

    internal static async Task<SubscriptionEvent> NextAsync(IAsyncEnumerator<SubscriptionEvent> events)
    {
        Assert.True(await events.MoveNextAsync().AsTask().WaitAsync(Limit));
        return events.Current;
    }
}
