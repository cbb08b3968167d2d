using System.Text;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Encryption;
using Praetor.Gossip.Serf;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;
using Praetor.TestKit.Gossip;
using Xunit;

namespace Praetor.Gossip.Tests.Simulation;

/// <summary>Serf from end to end: real cores, real bytes, a simulated network.</summary>
public sealed class PoolTests
{
    private readonly GossipNetwork _network = new(seed: 42);

    /// <summary>Up to two rounds of push/pull.</summary>
    public static TheoryData<int> PausesInSeconds { get; } = [.. Enumerable.Range(1, 12).Select(static it => 5 * it)];

    [Fact]
    public void Members_that_join_through_one_member_all_find_each_other()
    {
        var members = Joined(6);

        Assert.All(members, member => Assert.Equal(6, member.Core.Members.CountByStatus(MemberStatus.Alive)));
        Assert.All(members[1..], member => Assert.Equal([new JoinEnd(0, null)], member.Joins));
    }

    [Fact]
    public void Leaving_member_gets_the_status_left_and_a_crashed_member_gets_the_status_failed()
    {
        var members = Joined(6);
        members[1].Step(new SerfInput.Leave());
        members[2].IsDown = true;
        Assert.True(_network.RunUntil(() => members[1].Core.HasLeft, TimeSpan.FromSeconds(20)));
        members[1].IsDown = true;
        _network.Run(TimeSpan.FromSeconds(60));

        foreach (var member in members.Except([members[1], members[2]]))
        {
            Assert.Equal(MemberStatus.Left, member.GetStatus(members[1]));
            Assert.Equal(MemberStatus.Failed, member.GetStatus(members[2]));
        }
    }

    /// <summary>
    /// Bug: after a partition, a push/pull with a member that had it as left made a running member "leaving" for ever.
    /// Push/pulls bring that member the intent's time as if it were that of a join, so it never refuted it.
    /// </summary>
    [Theory]
    [InlineData(0)]
    [InlineData(5)]
    public void Running_member_recovers_from_a_leave_intent_that_never_reached_it(ulong aheadOfItsOwn)
    {
        var members = Joined(4);
        var (runner, believer) = (members[0], members[1]);
        runner.Core.Members.Intend(new SerfMessage.Join(100, runner.Name));
        believer.Core.Members.Intend(new SerfMessage.Leave(100 + aheadOfItsOwn, runner.Name, Prune: false));
        Assert.Equal(MemberStatus.Leaving, believer.GetStatus(runner));

        _network.Run(TimeSpan.FromMinutes(2));

        Assert.All(members, member => Assert.Equal(MemberStatus.Alive, member.GetStatus(runner)));
        // Agents of Consul have no timeout, and need a later join.
        Assert.True(aheadOfItsOwn == 0 || believer.Core.Members.Find(runner.Name)!.StatusTime > 100 + aheadOfItsOwn);
    }

    /// <summary>
    /// Bug: its leave made the pool take the first member for gone, and the leader deleted that node with its sessions.
    /// </summary>
    [Fact]
    public void Leave_of_a_duplicate_member_does_not_mark_the_original_as_left()
    {
        var members = Joined(4);
        var first = members[1];
        var second = new GossipMember(_network, 9, SwimProfile.Lan, options => options with { Name = first.Name });
        second.Join(members[0]);
        _network.Run(TimeSpan.FromMinutes(2));
        members[0].Events.Clear();

        second.Step(new SerfInput.Leave());
        _network.Run(TimeSpan.FromSeconds(15));
        Assert.True(second.Core.HasLeft);
        Assert.Empty(members[0].Events);

        second.IsDown = true;
        _network.Run(TimeSpan.FromSeconds(15));
        first.Step(new SerfInput.Leave());
        _network.Run(TimeSpan.FromSeconds(15));
        Assert.Equal(MemberStatus.Left, members[0].GetStatus(first));
    }

    /// <summary>
    /// Only a member that cannot know whether its name is taken leaves silently. The first member of a pool has never
    /// joined, and the joins of a member with <c>retry_join</c> can fail for as long as it runs.
    /// </summary>
    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 3)]
    public void Member_that_others_have_joined_announces_its_leave(bool hasFailedToJoin, int secondsInPool)
    {
        var first = new GossipMember(_network, 0, SwimProfile.Lan);
        var second = new GossipMember(_network, 1, SwimProfile.Lan);
        if (hasFailedToJoin)
        {
            first.Join(new GossipMember(_network, 2, SwimProfile.Lan) { IsDown = true });
        }

        second.Join(first);
        Assert.True(_network.RunUntil(() => second.Joins.Count > 0, TimeSpan.FromSeconds(1)));
        _network.Run(TimeSpan.FromSeconds(secondsInPool));

        first.Step(new SerfInput.Leave());
        _network.Run(TimeSpan.FromSeconds(15));

        Assert.Equal(MemberStatus.Left, second.GetStatus(first));
    }

    /// <summary>
    /// Bug: the copy of a host was admitted, took over the original's node, and made the joins of all other agents
    /// fail.
    /// </summary>
    [Fact]
    public void A_second_member_with_the_ID_of_a_living_one_is_admitted_only_when_that_has_failed()
    {
        static SerfOptions WithIds(SerfOptions options) =>
            options with
            {
                FindId = static member => member.Name is "node-2" or "node-9" ? "copied" : null,
            };
        var members = Joined(4, configure: WithIds);
        var original = members.Single(static it => it.Name == "node-2");
        var seed = members.First(it => it != original);
        var copy = new GossipMember(_network, 9, SwimProfile.Lan);
        copy.Join(seed);
        _network.Run(TimeSpan.FromMinutes(1));
        Assert.All(members, member => Assert.Equal(MemberStatus.None, member.GetStatus(copy)));
        Assert.Contains(seed.Notices, static it => it is { Kind: SwimNoticeKind.IdConflict, Node: "node-9" });

        original.IsDown = true;
        Assert.True(_network.RunUntil(() => seed.GetStatus(copy) == MemberStatus.Alive, TimeSpan.FromMinutes(5)));
    }

    [Theory]
    [InlineData(false, nameof(MemberStatus.Left))]
    [InlineData(true, nameof(MemberStatus.None))]
    public void Force_leave_marks_a_failed_member_as_left_or_prunes_it(bool prune, string status)
    {
        var members = Joined(4);
        members[3].IsDown = true;
        _network.Run(TimeSpan.FromSeconds(60));
        members[0].Step(new SerfInput.ForceLeave(members[3].Name, prune));
        _network.Run(TimeSpan.FromSeconds(5));

        Assert.All(members[..3], member => Assert.Equal(status, member.GetStatus(members[3]).ToString()));
    }

    /// <summary>
    /// Each push/pull raises the time of a member that has left by one, so the clock of the member that prunes can be
    /// behind it.
    /// </summary>
    [Theory]
    [MemberData(nameof(PausesInSeconds))]
    public void A_member_that_has_left_is_pruned_also_after_others_have_exchanged_their_states(int pause)
    {
        var members = Joined(4);
        members[3].IsDown = true;
        _network.Run(TimeSpan.FromSeconds(60));
        members[0].Step(new SerfInput.ForceLeave(members[3].Name, Prune: false));
        _network.Run(TimeSpan.FromSeconds(pause));

        members[0].Step(new SerfInput.ForceLeave(members[3].Name, Prune: true));
        _network.Run(TimeSpan.FromSeconds(5));

        Assert.All(members[..3], member => Assert.Equal(MemberStatus.None, member.GetStatus(members[3])));
    }

    [Fact]
    public void Live_member_refutes_a_force_leave()
    {
        var members = Joined(4);
        members[0].Step(new SerfInput.ForceLeave(members[3].Name, Prune: false));
        _network.Run(TimeSpan.FromSeconds(10));

        Assert.All(members, member => Assert.Equal(MemberStatus.Alive, member.GetStatus(members[3])));
    }

    [Fact]
    public void Member_that_refuted_a_prune_is_seen_as_failed_when_it_fails_later()
    {
        var members = Joined(4);
        members[0].Step(new SerfInput.ForceLeave(members[3].Name, Prune: true));
        _network.Run(TimeSpan.FromSeconds(10));
        Assert.All(members, member => Assert.Equal(MemberStatus.Alive, member.GetStatus(members[3])));

        members[3].IsDown = true;
        _network.Run(TimeSpan.FromSeconds(60));
        Assert.All(members[..3], member => Assert.Equal(MemberStatus.Failed, member.GetStatus(members[3])));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(-1, -3)]
    public void Zero_or_negative_intervals_and_counts_disable_their_features(int milliseconds, int count)
    {
        var interval = TimeSpan.FromMilliseconds(milliseconds);
        var network = SimPool.Settled(
            1,
            3,
            SwimProfile.Lan with
            {
                ProbeInterval = interval,
                ProbeTimeout = interval,
                PushPullInterval = interval,
                SuspicionMultiplier = count,
                IndirectChecks = count,
            }
        );
        network.Members[2].IsDown = true;
        network.Run(TimeSpan.FromMinutes(5));
        Assert.Equal(MemberStatus.Alive, network.Members[0].GetStatus(network.Members[2]));

        network = new GossipNetwork(1);
        var silent = SwimProfile.Lan with
        {
            GossipInterval = interval,
            GossipNodes = count,
            RetransmitMultiplier = count,
        };
        GossipMember[] members =
        [
            .. Enumerable.Range(0, 3).Select(number => new GossipMember(network, number, silent)),
        ];
        members[1].Join(members[0]);
        network.Run(TimeSpan.FromMinutes(5));
        Assert.Equal(MemberStatus.Alive, members[0].GetStatus(members[1]));
    }

    [Fact]
    public void Event_reaches_every_member_once()
    {
        var members = Joined(10);
        members[4].Step(new SerfInput.FireEvent("deploy", "v2"u8.ToArray(), Coalesces: true));
        _network.Run(TimeSpan.FromSeconds(70));

        Assert.All(
            members,
            member =>
            {
                var heard = Assert.Single(member.Events.OfType<SerfEvent.User>());
                Assert.Equal(
                    ("deploy", "v2", true),
                    (heard.Name, Encoding.UTF8.GetString(heard.Payload!), heard.Coalesces)
                );
            }
        );
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public void New_member_gets_old_events_unless_it_joins_ignoring_them(bool ignores, int heard)
    {
        var members = Joined(3);
        members[0].Step(new SerfInput.FireEvent("old", null, Coalesces: false));
        _network.Run(TimeSpan.FromSeconds(10));
        var late = new GossipMember(_network, 9, SwimProfile.Lan);
        late.Join(members[0], ignores);
        _network.Run(TimeSpan.FromSeconds(10));

        Assert.Equal(heard, late.Events.OfType<SerfEvent.User>().Count());
    }

    [Fact]
    public void Member_ignores_old_events_only_during_its_own_join()
    {
        var members = Joined(3);
        var late = new GossipMember(_network, 9, SwimProfile.Lan);
        late.Join(members[0], ignoresOldEvents: true);
        _network.Run(TimeSpan.FromSeconds(10));

        // A pool whose clock of events is far ahead is joined to ours, by one of its members and with its old events.
        var outsider = new GossipMember(_network, 10, SwimProfile.Lan);
        for (var time = 0; time < 20; time++)
        {
            outsider.Step(new SerfInput.FireEvent("theirs", [(byte)time], Coalesces: false));
        }

        outsider.Join(late);
        _network.Run(TimeSpan.FromSeconds(10));
        Assert.Equal(20, late.Events.OfType<SerfEvent.User>().Count(it => it.Name == "theirs"));
        Assert.False(late.Core.IgnoresOldEvents);
    }

    [Fact]
    public void An_event_that_is_too_large_is_rejected_with_the_error_text_of_serf()
    {
        var member = new GossipMember(_network, 1, SwimProfile.Lan);

        Assert.Equal(
            "user event exceeds configured limit of 512 bytes before encoding",
            member.Step(new SerfInput.FireEvent("x", new byte[512], Coalesces: false))
        );
        Assert.Equal(
            "user event exceeds configured limit of 512 bytes after encoding",
            member.Step(new SerfInput.FireEvent("x", new byte[500], Coalesces: false))
        );
        Assert.Null(member.Step(new SerfInput.FireEvent("x", new byte[400], Coalesces: false)));
    }

    [Fact]
    public void Query_gets_acks_and_responses_only_from_members_with_the_filtered_tag()
    {
        var members = Joined(8, number => number % 2 == 0 ? "web" : "db");
        members[0]
            .Step(
                new SerfInput.StartQuery(77, "uptime", null)
                {
                    Filters = [QueryFilter.EncodeTagFilter("role", "^web$")],
                    WantsAcks = true,
                    RelayFactor = 2,
                }
            );
        _network.Run(TimeSpan.FromSeconds(1));
        foreach (var member in members)
        {
            foreach (var requested in member.Events.OfType<SerfEvent.QueryReceived>().ToList())
            {
                Assert.Null(member.Step(new SerfInput.Response(requested.Ticket, [(byte)member.Number])));
            }
        }

        _network.Run(TimeSpan.FromSeconds(5));
        var events = members[0].Events;
        string[] web = ["node-0", "node-2", "node-4", "node-6"];
        Assert.Equal(web, events.OfType<SerfEvent.Acknowledged>().Select(it => it.From).Order());
        Assert.Equal(web, events.OfType<SerfEvent.ResponseReceived>().Select(it => it.From).Order());
        Assert.Equal([new SerfEvent.QueryEnded(77)], events.OfType<SerfEvent.QueryEnded>());
        Assert.Empty(members[1].Events.OfType<SerfEvent.QueryReceived>());
    }

    [Fact]
    public void Each_step_writes_its_effects_only_to_the_object_that_it_was_given()
    {
        var options = new SerfOptions { Name = "n1", Address = GossipMember.ComputeAddress(1) };
        var core = new SerfCore(options, new Random(1), TimeSpan.Zero);
        var first = new SerfEffects();
        core.Step(new SerfInput.StartQuery(1, "q", null) { WantsAcks = true }, TimeSpan.Zero, first);
        var second = new SerfEffects();
        core.Step(new SerfInput.StartQuery(2, "q", null) { WantsAcks = true }, TimeSpan.Zero, second);

        Assert.Single(first.Swim.Packets);
        Assert.Contains(first.Events, it => it is SerfEvent.Member { Change: MemberChange.Joined });
        Assert.Single(second.Swim.Packets);
        Assert.Single(second.Events);
    }

    [Fact]
    public void Queries_and_responses_have_size_limits()
    {
        var members = Joined(2);
        Assert.Equal(
            "query exceeds limit of 1024 bytes",
            members[0].Step(new SerfInput.StartQuery(1, "q", new byte[1024]))
        );
        members[0].Step(new SerfInput.StartQuery(2, "q", null) { Timeout = TimeSpan.FromSeconds(1) });
        _network.Run(TimeSpan.FromMilliseconds(500));
        var ticket = Assert.Single(members[1].Events.OfType<SerfEvent.QueryReceived>()).Ticket;

        Assert.Equal(
            "response exceeds limit of 1024 bytes",
            members[1].Step(new SerfInput.Response(ticket, new byte[1024]))
        );
        _network.Run(TimeSpan.FromSeconds(2));
        Assert.Equal("response is past the deadline", members[1].Step(new SerfInput.Response(ticket, null)));
    }

    [Fact]
    public void Changed_tags_reach_every_member()
    {
        var members = Joined(4);
        members[2].Step(new SerfInput.SetTags(Tags("role", "cache")));
        _network.Run(TimeSpan.FromSeconds(5));

        Assert.All(members, member => Assert.Equal("cache", member.Core.Members.Find("node-2")!.Tags["role"]));
        Assert.Equal(
            "Encoded length of tags exceeds limit of 512 bytes",
            members[2].Step(new SerfInput.SetTags(Tags("a", new string('x', 512))))
        );
    }

    [Fact]
    public void A_pool_that_was_cut_in_two_becomes_one_again()
    {
        var members = Joined(10);
        _network.GetSide = member => member.Number % 2;
        _network.Run(TimeSpan.FromMinutes(2));
        Assert.Equal(5, members[0].Core.Members.CountByStatus(MemberStatus.Failed));

        _network.GetSide = static _ => 0;
        Assert.True(
            _network.RunUntil(
                () => members.TrueForAll(member => member.Core.Members.CountByStatus(MemberStatus.Alive) == 10),
                TimeSpan.FromMinutes(10)
            ),
            string.Join(' ', members.Select(member => member.Core.Members.CountByStatus(MemberStatus.Alive)))
        );
    }

    [Fact]
    public void Restarted_member_is_alive_again_and_gets_no_event_twice()
    {
        var members = Joined(4);
        members[1].Step(new SerfInput.FireEvent("once", null, Coalesces: false));
        _network.Run(TimeSpan.FromSeconds(5));
        members[3].IsDown = true;
        _network.Run(TimeSpan.FromSeconds(30));
        Assert.Equal(MemberStatus.Failed, members[0].GetStatus(members[3]));

        var again = new GossipMember(_network, 3, SwimProfile.Lan, remembered: members[3].Snapshot);
        Assert.Contains("node-1", members[3].Snapshot.Members.Keys);
        again.Join(members[1]);
        _network.Run(TimeSpan.FromSeconds(10));

        Assert.Equal(MemberStatus.Alive, members[0].GetStatus(again));
        Assert.Empty(again.Events.OfType<SerfEvent.User>());
    }

    [Fact]
    public void Failed_and_left_members_are_removed_after_their_timeouts()
    {
        var members = Joined(
            3,
            configure: options =>
                options with
                {
                    ReconnectTimeout = TimeSpan.FromMinutes(10),
                    TombstoneTimeout = TimeSpan.FromMinutes(5),
                }
        );
        members[1].Step(new SerfInput.Leave());
        _network.Run(TimeSpan.FromSeconds(20));
        members[1].IsDown = members[2].IsDown = true;
        _network.Run(TimeSpan.FromMinutes(6));
        Assert.Equal(MemberStatus.None, members[0].GetStatus(members[1]));
        Assert.Equal(MemberStatus.Failed, members[0].GetStatus(members[2]));
        _network.Run(TimeSpan.FromMinutes(6));

        Assert.Equal(MemberStatus.None, members[0].GetStatus(members[2]));
    }

    [Fact]
    public void Coordinates_predict_the_round_trip_between_members()
    {
        _network.Delay = TimeSpan.FromMilliseconds(10);
        var members = Joined(5);
        _network.Run(TimeSpan.FromMinutes(10));

        var seconds = members[0].Core.Coordinates!.Place.SecondsTo(members[3].Core.Coordinates!.Place);
        Assert.InRange(seconds, 0.8 * 0.025, 1.2 * 0.025);
        Assert.Contains("node-3", members[0].Core.Places.Keys);
    }

    [Fact]
    public void Keys_are_rotated_by_queries()
    {
        byte[] old = new byte[16];
        byte[] fresh = [.. Enumerable.Repeat((byte)7, 16)];
        var rings = new List<Keyring>();
        var members = Joined(
            3,
            configure: options =>
            {
                rings.Add(Keyring.Create(old, []).Ring!);
                return options with { Keyring = rings[^1] };
            }
        );
        foreach (var name in new[] { InternalQueries.InstallKey, InternalQueries.UseKey })
        {
            members[0].Step(new SerfInput.StartQuery(1, name, SerfCodec.Encode(new SerfMessage.KeyRequest(fresh))));
            _network.Run(TimeSpan.FromSeconds(5));
        }

        members[0]
            .Step(
                new SerfInput.StartQuery(
                    2,
                    InternalQueries.RemoveKey,
                    SerfCodec.Encode(new SerfMessage.KeyRequest(fresh))
                )
            );
        members[0]
            .Step(
                new SerfInput.StartQuery(3, InternalQueries.ListKeys, SerfCodec.Encode(new SerfMessage.KeyRequest([])))
            );
        _network.Run(TimeSpan.FromSeconds(5));

        Assert.All(rings, ring => Assert.Equal([fresh, old], ring.Keys));
        var responses = members[0].Events.OfType<SerfEvent.ResponseReceived>().ToLookup(it => it.Request);
        Assert.All(responses[2], it => Assert.Equal("Removing the primary key is not allowed", KeyResponse(it).Text));
        Assert.All(responses[3], it => Assert.Equal(Convert.ToBase64String(fresh), KeyResponse(it).PrimaryKey));
        Assert.Equal(3, responses[3].Count());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Members_with_encryption_and_a_label_form_a_pool(byte version)
    {
        var layers = new LayerOptions
        {
            Keyring = Keyring.Create(new byte[32], []).Ring,
            Label = "blue"u8.ToArray(),
            EncryptionVersion = version,
        };
        var network = new GossipNetwork(1, layers);
        var members = Enumerable.Range(0, 4).Select(it => new GossipMember(network, it, SwimProfile.Lan)).ToList();
        members.ForEach(member => member.Join(members[0]));
        network.Run(TimeSpan.FromSeconds(20));

        Assert.All(members, member => Assert.Equal(4, member.Core.Members.CountByStatus(MemberStatus.Alive)));
        Assert.InRange(network.LargestPacket, 1, SwimProfile.Lan.PacketBytesMax);
    }

    [Fact]
    public void The_same_seed_gives_the_same_run() => Assert.Equal(Trace(5), Trace(5));

    private static List<string> Trace(int seed)
    {
        var network = new GossipNetwork(seed) { Loss = 0.2 };
        var trace = new List<string>();
        for (var number = 0; number < 6; number++)
        {
            var member = new GossipMember(network, number, SwimProfile.Lan);
            member.OnEvent = it => trace.Add($"{network.Now} {member.Name} {it}");
            if (number > 0)
            {
                member.Join(network.Members[0]);
            }
        }

        network.Run(TimeSpan.FromSeconds(10));
        network.Members[2].IsDown = true;
        network.Run(TimeSpan.FromSeconds(60));
        return trace;
    }

    private static SerfMessage.KeyResponse KeyResponse(SerfEvent.ResponseReceived response) =>
        Assert.IsType<SerfMessage.KeyResponse>(SerfReader.Decode(response.Payload));

    private static WireMap<string> Tags(string name, string value) => WireMap.From([KeyValuePair.Create(name, value)]);

    private List<GossipMember> Joined(
        int count,
        Func<int, string>? role = null,
        Func<SerfOptions, SerfOptions>? configure = null
    )
    {
        var members = new List<GossipMember>();
        for (var number = 0; number < count; number++)
        {
            var tags = Tags("role", role?.Invoke(number) ?? "node");
            members.Add(
                new GossipMember(
                    _network,
                    number,
                    SwimProfile.Lan,
                    options => (configure?.Invoke(options) ?? options) with { Tags = tags }
                )
            );
            if (number > 0)
            {
                members[number].Join(members[0]);
            }
        }

        _network.Run(TimeSpan.FromSeconds(10));
        return members;
    }
}
