using System.Net;
using Praetor.Consensus;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Server.Autopilot;
using Praetor.Server.RaftPeers;
using Xunit;

namespace Praetor.Server.Tests.Autopilot;

/// <summary>Goal: the rules of autopilot, one test a rule. Server 1 leads.</summary>
public sealed class AutopilotRulesTests
{
    private static readonly AutopilotConfig Config = new ServerSettings
    {
        NodeName = "s1",
        Datacenter = "dc1",
    }.Autopilot;

    [Fact]
    public void Three_healthy_voters_tolerate_one_failure()
    {
        var health = AutopilotRules.Health(Input(3), before: null);

        Assert.True(health.IsHealthy);
        Assert.Equal(1, health.FailureTolerance);
    }

    [Theory]
    [InlineData(1201, 2, 100, false)]
    [InlineData(1200, 2, 100, true)]
    [InlineData(20, 1, 100, false)]
    [InlineData(20, 2, 49, false)]
    [InlineData(20, 2, 50, true)]
    public void Server_is_healthy_if_it_follows_the_leader_closely(int contact, int term, int index, bool expected)
    {
        var progress = new RaftProgress(GoDuration.FromMilliseconds(contact), (ulong)term, (ulong)index);
        var health = AutopilotRules.Health(Input(3, last: 300, change: it => it[Id(2)] = progress), before: null);

        Assert.Equal(expected, health.Servers[1].IsHealthy);
    }

    /// <summary>
    /// Bug: a slightly slower follower reported just before the round's heartbeat, and counted as unhealthy. Servers
    /// that joined a single voter, which sends no such heartbeat, got no vote.
    /// </summary>
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Follower_stays_healthy_between_regular_heartbeats(int voters)
    {
        var progress = new RaftProgress(GoDuration.FromMilliseconds(495), 2, 100);
        var health = AutopilotRules.Health(Input(3, voters: voters, change: it => it[Id(2)] = progress), before: null);

        Assert.True(health.Servers[1].IsHealthy);
    }

    /// <summary>Bug: the sum of the limit and the last index overflowed, and every server was unhealthy.</summary>
    [Fact]
    public void Servers_are_healthy_with_the_largest_MaxTrailingLogs()
    {
        var input = Input(3) with { Config = Config with { MaxTrailingLogs = ulong.MaxValue } };

        Assert.True(AutopilotRules.Health(input, before: null).IsHealthy);
    }

    [Fact]
    public void Unresponsive_server_is_unhealthy_and_keeps_its_last_known_progress()
    {
        var before = AutopilotRules.Health(Input(3), before: null);
        var now = AutopilotRules.Health(Input(3, seconds: 2, change: static it => it.Remove(Id(3))), before);

        Assert.False(now.IsHealthy);
        Assert.Equal(0, now.FailureTolerance);
        Assert.Equal(before.Servers[2].Progress, now.Servers[2].Progress);
        Assert.Equal(before.Servers[2].StableSince, now.Servers[2].StableSince);
    }

    [Theory]
    [InlineData(50, 1)]
    [InlineData(51, 0)]
    public void New_server_is_promoted_only_after_it_has_replicated_the_version_downgrade(ulong floor, int promoted)
    {
        var input = Input(3, seconds: 0, voters: 2, last: 50) with { ReplayFloor = floor };

        Assert.Equal(promoted, AutopilotRules.Suffrages(input, AutopilotRules.Health(input, before: null)).Count);
    }

    [Fact]
    public void A_new_server_votes_after_the_stabilization_time()
    {
        var input = Input(3, seconds: 100, voters: 2);
        var first = AutopilotRules.Health(input, before: null);
        Assert.Empty(AutopilotRules.Suffrages(input, first));

        input = Input(3, seconds: 109, voters: 2);
        Assert.Empty(AutopilotRules.Suffrages(input, AutopilotRules.Health(input, first)));

        input = Input(3, seconds: 110, voters: 2);
        var promoted = Assert.Single(AutopilotRules.Suffrages(input, AutopilotRules.Health(input, first)));
        Assert.Equal(new RaftServer(Id(3), "10.0.0.3:8300", Suffrage.Voter), promoted);
    }

    [Fact]
    public void The_first_servers_of_a_cluster_vote_at_once()
    {
        var input = Input(3, seconds: 1, voters: 1);

        Assert.Equal(2, AutopilotRules.Suffrages(input, AutopilotRules.Health(input, before: null)).Count);
    }

    [Fact]
    public void A_read_replica_never_votes()
    {
        var input = Input(3, seconds: 1, voters: 2, replica: 3);
        Assert.Empty(AutopilotRules.Suffrages(input, AutopilotRules.Health(input, before: null)));

        input = Input(3, seconds: 1, voters: 3, replica: 3);
        var demoted = Assert.Single(AutopilotRules.Suffrages(input, AutopilotRules.Health(input, before: null)));
        Assert.Equal((Id(3), Suffrage.NonVoter), (demoted.Id, demoted.Suffrage));
    }

    [Theory]
    [InlineData(3, 3, 0, new[] { 3 }, new[] { 3 })]
    // Half of the voters at most.
    [InlineData(2, 2, 0, new[] { 2 }, new int[0])]
    [InlineData(4, 4, 0, new[] { 3, 4 }, new[] { 3 })]
    [InlineData(5, 5, 0, new[] { 3, 4 }, new[] { 3, 4 })]
    // As many as have to stay.
    [InlineData(5, 5, 4, new[] { 3, 4 }, new[] { 3 })]
    [InlineData(5, 5, 5, new[] { 3, 4 }, new int[0])]
    // Those without a vote go first, and always.
    [InlineData(5, 2, 0, new[] { 2, 3, 4, 5 }, new[] { 3, 4, 5 })]
    public void Dead_servers_are_removed_within_bounds(int servers, int voters, int quorum, int[] failed, int[] removed)
    {
        var input = Input(servers, voters: voters, failed: failed) with
        {
            Config = Config with { MinQuorum = (uint)quorum },
        };

        Assert.Equal(removed.Select(Id), Removed(input));
        Assert.Empty(Removed(input with { Config = Config with { CleanupDeadServers = false } }));
    }

    /// <summary>
    /// Bug: the removal could not be committed, and the failed server was ignored when it came back: no client could
    /// write any more.
    /// </summary>
    [Fact]
    public void Dead_server_is_not_removed_while_a_lagging_voter_could_not_commit_the_removal()
    {
        // The second one responds, and has stored nothing for long: its disk is full.
        var input = Input(3, failed: [3], change: static it => it[Id(2)] = it[Id(2)] with { LastIndex = 1 }) with
        {
            Config = Config with { MaxTrailingLogs = 10 },
        };
        Assert.Empty(Removed(input));
    }

    [Fact]
    public void A_server_that_gossip_does_not_know_is_removed_only_if_it_does_not_respond()
    {
        var input = Input(3) with { Members = [Member(1), Member(2)] };
        Assert.Empty(Removed(input));

        input = Input(3, change: static it => it.Remove(Id(3))) with { Members = [Member(1), Member(2)] };
        Assert.Equal([Id(3)], Removed(input));
    }

    private static IEnumerable<ServerId> Removed(AutopilotInput input) =>
        AutopilotRules.Dead(input, AutopilotRules.Health(input, before: null)).Select(static it => it.Server.Id);

    private static AutopilotInput Input(
        int servers,
        int seconds = 0,
        int? voters = null,
        int replica = 0,
        int last = 100,
        int[]? failed = null,
        Action<SortedList<ServerId, RaftProgress>>? change = null
    )
    {
        var numbers = Enumerable.Range(1, servers).ToList();
        var progress = new SortedList<ServerId, RaftProgress>(ServerId.Ordinal);
        foreach (var number in numbers)
        {
            progress[Id(number)] = new RaftProgress(GoDuration.Zero, 2, (ulong)last);
        }

        change?.Invoke(progress);
        return new AutopilotInput
        {
            Config = Config,
            RaftPeers = new ServerConfiguration([
                .. numbers.Select(number => new RaftServer(
                    Id(number),
                    $"10.0.0.{number}:8300",
                    number <= (voters ?? servers) ? Suffrage.Voter : Suffrage.NonVoter
                )),
            ]),
            Leader = Id(1),
            Members =
            [
                .. numbers.Select(number =>
                    Member(
                        number,
                        failed?.Contains(number) == true ? MemberStatus.Failed : MemberStatus.Alive,
                        number == replica
                    )
                ),
            ],
            Progress = progress,
            Led = TimeSpan.FromSeconds(seconds),
            Now = TimeSpan.FromSeconds(seconds),
            Date = new GoTime(seconds, 0, GoTime.Utc),
        };
    }

    private static ServerId Id(int number) => new($"id-{number}");

    private static GossipServer Member(int number, MemberStatus status = MemberStatus.Alive, bool isReplica = false)
    {
        var tags = new SortedList<string, string>
        {
            ["role"] = "consul",
            ["dc"] = "dc1",
            ["id"] = $"id-{number}",
            ["port"] = "8300",
            ["read_replica"] = isReplica ? "1" : "",
        };
        // These are a server's tags.
        return new GossipServer(
            ServerMember.From($"s{number}", IPAddress.Parse($"10.0.0.{number}"), tags)!,
            status,
            "1.16.4"
        );
    }
}
