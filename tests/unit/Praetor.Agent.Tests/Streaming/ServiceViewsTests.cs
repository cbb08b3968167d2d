using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.Streaming;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Agent.Tests.Streaming;

/// <summary>
/// What clients of a client agent get that wait for a service, against subscriptions that the test writes.
/// </summary>
public sealed class ServiceViewsTests : IAsyncDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private readonly FakeServers _servers = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly ServiceViews _views;
    private readonly StreamedHealth _link;
    private readonly Task _running;
    private volatile ServerAddress[] _alive =
    [
        new("a", "dc1", "a:8300", UsesTls: false),
        new("b", "dc1", "b:8300", UsesTls: false),
    ];

    public ServiceViewsTests()
    {
        _views = new ServiceViews(
            _servers,
            () => _alive,
            _servers,
            new WaitSettings(TimeSpan.FromMinutes(5), TimeSpan.FromMinutes(10)),
            new Random(1),
            TimeProvider.System,
            NullLogger<ServiceViews>.Instance
        );
        _link = new StreamedHealth(_servers, _views.WaitAsync);
        _running = _views.RunAsync(_stop.Token);
    }

    /// <summary>
    /// Bug: the view waited until its connection broke, a minute after gossip had given the server up.
    /// </summary>
    [Fact]
    public async Task Subscription_moves_when_its_silent_server_is_no_longer_alive()
    {
        var waiting = Ask(5);
        var first = await _servers.SubscribedAsync();
        first.Send(Change(5, "n1"), new SnapshotEnd(5));
        await Ask(4).WaitAsync(Limit);

        _alive = [.. _alive.Where(it => it != first.Server)];

        var second = await _servers.SubscribedAsync();
        second.Send(Change(6, "n2"));
        Assert.Equal(_alive[0], second.Server);
        Assert.Equal(["n1", "n2"], Names(await waiting.WaitAsync(Limit)));
    }

    [Fact]
    public async Task Clients_that_wait_for_a_service_share_one_subscription()
    {
        var passing = Ask(5, onlyPassing: true);
        var filtered = Ask(5, filter: "Checks.Status == critical");
        var all = Ask(5);
        var subscription = await _servers.SubscribedAsync();
        subscription.Send(Change(5, "n2"), new SnapshotEnd(5));
        var ofOther = Ask(4);
        Assert.Equal(["n2"], Names(await ofOther.WaitAsync(Limit)));
        Assert.False(passing.IsCompleted || all.IsCompleted);

        subscription.Send(Change(6, "N1", HealthStatus.Critical));
        Assert.Equal(["n2"], Names(await passing.WaitAsync(Limit)));
        Assert.Equal(["N1"], Names(await filtered.WaitAsync(Limit)));
        var reply = await all.WaitAsync(Limit);
        Assert.Equal(["N1", "n2"], Names(reply));
        Assert.Equal(
            (6UL, 1, false, "leader"),
            (reply.Index, reply.Backend, reply.KnownLeader, reply.ConsistencyLevel)
        );
        Assert.Equal(0, _servers.Calls);
    }

    /// <summary>
    /// Bug: a hundred callers of one large service, each with its own token, exhausted the memory of their agent.
    /// </summary>
    [Theory]
    [InlineData(HealthStatus.Passing, true)]
    [InlineData(HealthStatus.Critical, false)]
    public async Task Views_of_two_tokens_keep_one_object_for_an_equal_instance(string status, bool isShared)
    {
        var first = await InstanceAsync("one", HealthStatus.Passing);

        Assert.Equal(isShared, ReferenceEquals(first, await InstanceAsync("two", status)));

        async Task<CheckServiceNode> InstanceAsync(string token, string health)
        {
            var reply = Ask(1, token: token);
            (await _servers.SubscribedAsync()).Send(Change(5, "n1", health), new SnapshotEnd(5));
            return Assert.Single((await reply.WaitAsync(Limit)).Nodes ?? []);
        }
    }

    [Fact]
    public async Task Query_that_times_out_gets_the_current_state_of_the_view()
    {
        var first = Ask(1);
        var subscription = await _servers.SubscribedAsync();
        subscription.Send(Change(5, "n1"), new SnapshotEnd(5));
        await first.WaitAsync(Limit);

        var reply = await Ask(5, wait: GoDuration.FromMilliseconds(1)).WaitAsync(Limit);
        Assert.Equal((5UL, 1), (reply.Index, reply.Nodes?.Count));
    }

    [Fact]
    public async Task View_continues_at_another_server_when_its_connection_breaks()
    {
        var first = Ask(1);
        var broken = await _servers.SubscribedAsync();
        broken.Send(Change(5, "n1"), new SnapshotEnd(5));
        await first.WaitAsync(Limit);
        var waiting = Ask(5);
        broken.Send(Ended(CallCode.Unavailable));

        var next = await _servers.SubscribedAsync();
        Assert.NotEqual(broken.Server, next.Server);
        Assert.Equal(5UL, next.Request.Index);
        next.Send(Change(6, "n2"));
        Assert.Equal(["n1", "n2"], Names(await waiting.WaitAsync(Limit)));
    }

    /// <summary>Bug: the cache never saw an error, so its reply had the age 0 throughout an outage.</summary>
    [Fact]
    public async Task Cache_queries_a_server_from_the_loss_of_a_subscription_until_the_next_event()
    {
        var request = new ServiceSpecificRequest
        {
            ServiceName = "web",
            MinQueryIndex = 5,
            UseCache = true,
        };
        var waiting = _link.CallAsync(HealthMethods.ServiceNodes, request, _stop.Token).AsTask();
        (await _servers.SubscribedAsync()).Send(Change(5, "n1"), new SnapshotEnd(5), Ended(CallCode.Unavailable));
        Assert.Equal(99UL, (await waiting.WaitAsync(Limit)).Value.Index);

        (await _servers.SubscribedAsync()).Send(Change(6, "n2"));
        await Ask(5).WaitAsync(Limit);
        Assert.Equal(6UL, (await _link.CallAsync(HealthMethods.ServiceNodes, request, _stop.Token)).Value.Index);
    }

    [Fact]
    public async Task Clients_get_the_restored_state_when_the_servers_restore_an_older_one()
    {
        var first = Ask(1);
        var before = await _servers.SubscribedAsync();
        before.Send(Change(5, "n1"), new SnapshotEnd(5));
        await first.WaitAsync(Limit);
        var waiting = Ask(5);
        before.Send(new SubscriptionEnd(CallStatus.MustReset));

        var after = await _servers.SubscribedAsync();
        Assert.Equal(0UL, after.Request.Index);
        after.Send(Change(3, "n0"), new SnapshotEnd(3));
        Assert.Equal(["n0"], Names(await waiting.WaitAsync(Limit)));
    }

    /// <summary>Bug: a client that was between two queries during a restore waited until its next timeout.</summary>
    [Fact]
    public async Task Blocking_query_ahead_of_the_view_is_forwarded_to_a_server_with_its_remaining_wait_time()
    {
        var waiting = Ask(5, wait: GoDuration.FromSeconds(300));
        (await _servers.SubscribedAsync()).Send(Change(3, "n0"), new SnapshotEnd(3));

        Assert.Equal(99UL, (await waiting.WaitAsync(Limit)).Index);
        Assert.NotNull(_servers.LastQuery);
        Assert.Equal(5UL, _servers.LastQuery.MinQueryIndex);
        Assert.InRange(_servers.LastQuery.MaxQueryTime.ToTimeSpan().TotalSeconds, 1, 299.5);
    }

    /// <summary>Bug: each such request held megabytes in the agent and in a server for 20 minutes.</summary>
    [Fact]
    public async Task Query_for_a_huge_name_gets_no_view()
    {
        var request = new ServiceSpecificRequest { ServiceName = new string('s', 2000), MinQueryIndex = 1 };

        Assert.Equal(99UL, (await _views.WaitAsync(request, _stop.Token).AsTask().WaitAsync(Limit)).Value.Index);
    }

    [Theory]
    [InlineData(1, 100_000, true)]
    [InlineData(0, 100_000, false)]
    [InlineData(100, 1000, false)]
    public async Task Unused_view_is_kept_only_if_it_has_instances_that_fit_the_budget(
        int instances,
        int budgetBytes,
        bool isKept
    )
    {
        var (clock, budget) = (new TimerClock(), new ByteBudget(budgetBytes));
        var server = new ServerAddress("a", "dc1", "a:8300", UsesTls: false);
        using var view = new ServiceView(
            new ViewKey("", ServiceKey.Local("web"), false, Token: ""),
            () => [server],
            _servers,
            budget,
            new InstancePool(),
            clock,
            new Jitter(new Random(1)),
            NullLogger.Instance
        );
        Assert.True(view.TryEnter());
        var running = view.RunAsync(_stop.Token);
        (await _servers.SubscribedAsync()).Send([
            .. Enumerable.Range(0, instances).Select(it => Change(5, $"n{it}")),
            new SnapshotEnd(5),
        ]);
        await view.ReadAsync(1, mustBeCurrent: false, _stop.Token);

        view.Leave();
        clock.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(isKept, budget.Held > 0);
        if (isKept)
        {
            Assert.True(view.TryEnter());
            view.Leave();
            clock.Advance(TimeSpan.FromMinutes(20));
        }

        await running.WaitAsync(Limit);
        Assert.Equal(0, budget.Held);
    }

    [Fact]
    public async Task Server_without_subscriptions_is_asked_by_RPC()
    {
        var waiting = Ask(1);
        var rejected = await _servers.SubscribedAsync();
        rejected.Send(Ended(CallCode.Unimplemented));
        var reply = await waiting.WaitAsync(Limit);

        Assert.Equal((99UL, 0, true), (reply.Index, reply.Backend, reply.KnownLeader));
    }

    [Fact]
    public async Task An_unexpected_exception_in_a_subscription_ends_only_its_view()
    {
        var waiting = Ask(1);
        var broken = await _servers.SubscribedAsync();
        broken.Events.Writer.Complete(new InvalidOperationException("bug"));

        // DisposeAsync asserts that the loop did not fail.
        Assert.Equal(99UL, (await waiting.WaitAsync(Limit)).Index);
    }

    public async ValueTask DisposeAsync()
    {
        _stop.Cancel();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _running.WaitAsync(Limit));
        _views.Dispose();
        _stop.Dispose();
    }

    private static InstancesChanged Change(ulong index, string node, string status = HealthStatus.Passing) =>
        new(
            index,
            [
                new InstanceChange(
                    new CheckServiceNode
                    {
                        Node = new Node { Name = node },
                        Service = new NodeService { ID = "web", Service = "web" },
                        Checks = [new HealthCheck { Status = status }],
                    },
                    IsGone: false
                ),
            ]
        );

    private static SubscriptionEnd Ended(CallCode code) => new(new CallStatus(code, "ended by the test"));

    private static IEnumerable<string?> Names(IndexedCheckServiceNodes reply) =>
        (reply.Nodes ?? []).Select(static it => it.Node?.Name);

    private async Task<IndexedCheckServiceNodes> Ask(
        ulong index,
        bool onlyPassing = false,
        GoDuration wait = default,
        string filter = "",
        string token = ""
    )
    {
        var request = new ServiceSpecificRequest
        {
            ServiceName = "web",
            MinQueryIndex = index,
            MaxQueryTime = wait,
            HealthFilterType = onlyPassing ? InstanceFilter.OnlyPassing : InstanceFilter.AnyHealth,
            Filter = filter,
            Token = token,
        };
        return (await _link.CallAsync(HealthMethods.ServiceNodes, request, _stop.Token)).Value;
    }
}
