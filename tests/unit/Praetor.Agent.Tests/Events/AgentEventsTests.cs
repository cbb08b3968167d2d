using Microsoft.Extensions.Logging;
using Praetor.Agent.Events;
using Praetor.Agent.Local;
using Praetor.Gossip.Serf;
using Praetor.Model.Catalog;
using Praetor.Model.Events;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Ids;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Agent.Tests.Events;

public sealed class AgentEventsTests : IServerLink, IDisposable
{
    private readonly SimWorld _world = new(seed: 5);
    private readonly LocalState _local = new();
    private readonly LogRecorder _log = new();
    private readonly List<EventFireRequest> _asked = [];
    private readonly AgentEvents _events;
    private int _leaderChanges;
    private ulong _time = 1;

    public AgentEventsTests()
    {
        _events = new AgentEvents(
            "web-1",
            _local,
            this,
            () => _leaderChanges++,
            static _ => { },
            static () => { },
            new EventSeams(_world, new SeededIdSource(_world.Random)),
            _log.CreateLogger<AgentEvents>()
        );
        Offer("web", "v1", "blue");
    }

    [Theory]
    [InlineData("", "", "", true)]
    [InlineData("web", "", "", true)]
    [InlineData("^eb", "", "", false)]
    [InlineData("db|-1$", "", "", true)]
    [InlineData("^[[:alpha:]]+-[0-9]$", "", "", true)]
    [InlineData("", "we", "", true)]
    [InlineData("", "db", "", false)]
    [InlineData("", "web", "lu", true)]
    [InlineData("", "web", "^lu", false)]
    [InlineData("db", "web", "blue", false)]
    [InlineData("[", "", "", false)]
    [InlineData("", "[", "", false)]
    [InlineData("", "web", "[", false)]
    public void Agent_keeps_an_event_only_if_the_filters_match_it(string node, string service, string tag, bool heeds)
    {
        Tell(
            new UserEvent
            {
                NodeFilter = node,
                ServiceFilter = service,
                TagFilter = tag,
            }
        );

        Assert.Equal(heeds ? 1 : 0, Names().Count);
    }

    [Fact]
    public void Tag_filter_applies_only_to_services_that_match_the_service_filter()
    {
        Offer("db", "primary");

        Tell(new UserEvent { ServiceFilter = "^web$", TagFilter = "primary" });
        Assert.Empty(Names());

        Tell(new UserEvent { ServiceFilter = "^db$", TagFilter = "primary" });
        Assert.Single(Names());
    }

    [Fact]
    public void Filter_that_needs_too_much_work_matches_nothing()
    {
        Offer("db", new string('a', 8000) + "c");

        Tell(new UserEvent { ServiceFilter = "db", TagFilter = "a{990}c" });
        Assert.Empty(Names());

        Tell(new UserEvent { ServiceFilter = "db", TagFilter = "ac" });
        Assert.Single(Names());
    }

    [Fact]
    public void Event_that_is_delivered_twice_is_listed_once()
    {
        var it = new UserEvent { ID = "4b25c66e-0c2c-4d35-8f6b-6a0f3df0c6a1", Name = "once" };
        Tell(it);
        Tell(it);

        Assert.Equal(["once"], Names());
    }

    [Fact]
    public void Newest_256_events_are_kept_in_order()
    {
        for (var i = 0; i < 300; i++)
        {
            Tell(new UserEvent { Name = $"e{i}" });
        }

        Assert.Equal(Enumerable.Range(44, 256).Select(i => $"e{i}"), Names());
    }

    [Fact]
    public void Malformed_event_is_ignored()
    {
        _events.Receive(new SerfEvent.User(1, "consul:event:x", null, Coalesces: false));
        _events.Receive(new SerfEvent.User(2, "consul:event:x", [1, 2, 3], Coalesces: false));
        _events.Receive(new SerfEvent.User(3, "deploy", [1], Coalesces: false));
        _events.Receive(new SerfEvent.User(4, "consul:other", null, Coalesces: false));
        Tell(new UserEvent { Name = "newer", Version = 2 });

        Assert.Empty(Names());
        Assert.Equal(3, _log.Lines.Count(static it => it.Level == LogLevel.Warning));
    }

    [Fact]
    public void Restore_is_reported_like_a_new_leader()
    {
        _events.Receive(new SerfEvent.User(1, "praetor:restored", null, Coalesces: false));
        Assert.Equal(1, _leaderChanges);
    }

    [Fact]
    public void New_leader_event_is_reported_and_not_listed_as_a_user_event()
    {
        _events.Receive(new SerfEvent.User(1, "consul:new-leader", "s2"u8.ToArray(), Coalesces: false));
        _events.Receive(new SerfEvent.User(2, "consul:new-leader", null, Coalesces: false));

        Assert.Equal(2, _leaderChanges);
        Assert.Empty(Names());
        Assert.Contains(_log.Lines, static it => it.Text == "New leader elected: payload=s2");
    }

    [Fact]
    public void Fired_event_is_sent_to_a_server_encoded_for_the_pool() =>
        Run(async () =>
        {
            var wanted = new UserEvent { Name = "deploy", Payload = [1, 2] };
            var result = await _events.FireAsync(wanted, "dc2", "secret", CancellationToken.None);

            var request = Assert.Single(_asked);
            Assert.Equal(
                ("deploy", "dc2", "secret", true),
                (request.Name, request.Datacenter, request.Token, request.AllowStale)
            );
            var fired = UserEventCodec.Decode(request.Payload, 0);
            Assert.Equal(fired.ID, result.Value.ID);
            Assert.True(Guid.TryParseExact(fired.ID, "D", out _));
            Assert.Equal(("deploy", 1, 0UL), (fired.Name, fired.Version, result.Value.LTime));
            Assert.Equal([1, 2], fired.Payload!);
        });

    [Theory]
    [InlineData("", "", "a", "Cannot provide tag filter without service filter")]
    [InlineData("[bad", "", "", "Invalid node filter: error parsing regexp: missing closing ]: `[bad`")]
    [InlineData("", "(bad", "", "Invalid service filter: error parsing regexp: missing closing ): `(bad`")]
    [InlineData(
        "",
        "a",
        "*bad",
        "Invalid tag filter: error parsing regexp: missing argument to repetition operator: `*`"
    )]
    public void Invalid_filters_are_rejected_before_a_server_is_called(
        string node,
        string service,
        string tag,
        string words
    ) =>
        Run(async () =>
        {
            var wanted = new UserEvent
            {
                NodeFilter = node,
                ServiceFilter = service,
                TagFilter = tag,
            };
            var result = await _events.FireAsync(wanted, "dc1", "", CancellationToken.None);

            Assert.Equal(words, result.Error?.Text);
            Assert.Empty(_asked);
        });

    [Fact]
    public void Waiting_client_wakes_only_for_an_event_of_its_name() =>
        Run(async () =>
        {
            Tell(new UserEvent { Name = "deploy" });
            var seen = await ListAsync("deploy", 0);
            var waiting = ListAsync("deploy", EventIndex.Compute(seen), seconds: 60);

            await PassAsync(1);
            Tell(new UserEvent { Name = "other" });
            await PassAsync(1);
            Assert.False(waiting.IsCompleted);

            Tell(new UserEvent { Name = "deploy" });
            await PassAsync(1);
            Assert.Equal(2, (await waiting).Count);
        });

    [Fact]
    public void Waiting_client_gets_the_current_list_at_its_timeout() =>
        Run(async () =>
        {
            var began = _world.GetTimestamp();
            Assert.Empty(await ListAsync("deploy", 1, seconds: 30));
            Assert.Equal(TimeSpan.FromSeconds(30), _world.GetElapsedTime(began));

            Tell(new UserEvent { Name = "deploy" });
            Assert.Single(await ListAsync("deploy", 1, seconds: 30));
            Assert.Equal(TimeSpan.FromSeconds(30), _world.GetElapsedTime(began));
        });

    [Fact]
    public void Waits_end_when_the_agent_stops() =>
        Run(async () =>
        {
            var waiting = ListAsync("deploy", 1, seconds: 600);
            await PassAsync(1);
            _events.EndWaits();
            await PassAsync(1);

            Assert.Empty(await waiting);
            Assert.Empty(await ListAsync("deploy", 1, seconds: 600));
        });

    [Fact]
    public void Events_of_exec_are_not_listed()
    {
        Tell(new UserEvent { Name = "_rexec" });
        Tell(new UserEvent { Name = "deploy" });

        Assert.Equal(["deploy"], Names());
    }

    [Theory]
    [InlineData("c783840b-cbb4-2959-c747-f169c854614f", 55298159267563542)] // recorded
    [InlineData("675911e0-4d14-253d-d8dc-f2bf44405694", 13800686630464680873)]
    [InlineData("none", 1)]
    public void The_index_is_made_of_the_last_events_UUID(string id, ulong index)
    {
        Assert.Equal(index, EventIndex.Compute([new UserEvent { ID = "other" }, new UserEvent { ID = id }]));
        Assert.Equal(1UL, EventIndex.Compute([]));
    }

    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        _asked.Add(Assert.IsType<EventFireRequest>(request));
        return ValueTask.FromResult(RpcResult.Success((TReply)(object)new EventFireResponse()));
    }

    public void Dispose() => _log.Dispose();

    private void Offer(string name, params string[] tags) =>
        _local.Change(view =>
            view.With(
                new ServiceEntry
                {
                    Service = new NodeService
                    {
                        ID = name,
                        Service = name,
                        Tags = tags,
                    },
                    Token = "",
                    Source = EntrySource.Api,
                }
            )
        );

    private void Tell(UserEvent it)
    {
        var whole = it with
        {
            ID = it.ID.Length > 0 ? it.ID : new SeededIdSource(_world.Random).NewUuid(),
            Version = Math.Max(it.Version, 1),
        };
        _events.Receive(
            new SerfEvent.User(++_time, "consul:event:" + it.Name, UserEventCodec.Encode(whole), Coalesces: false)
        );
    }

    private IReadOnlyList<string> Names()
    {
        IReadOnlyList<UserEvent> events = [];
        Run(async () => events = await _events.ListAsync(static _ => true, 0, TimeSpan.Zero, CancellationToken.None));
        return [.. events.Select(static it => it.Name)];
    }

    private async Task<IReadOnlyList<UserEvent>> ListAsync(string name, ulong index, int seconds = 0) =>
        await _events.ListAsync(it => it.Name == name, index, TimeSpan.FromSeconds(seconds), CancellationToken.None);

    private Task PassAsync(int seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), _world, CancellationToken.None);

    private void Run(Func<Task> scenario) => _world.Run(scenario, TimeSpan.FromHours(1));
}
