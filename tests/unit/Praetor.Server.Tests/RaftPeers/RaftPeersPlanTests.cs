using System.Net;
using Praetor.Consensus;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;
using Praetor.Server.RaftPeers;
using Xunit;

namespace Praetor.Server.Tests.RaftPeers;

/// <summary>Goal: the rules by which the Raft cluster follows gossip, one test a rule. "a" leads.</summary>
public sealed class RaftPeersPlanTests
{
    private static readonly ServerConfiguration RaftPeers = new([Voter("a", 1), Voter("b", 2), Voter("c", 3)]);

    [Fact]
    public void Nothing_changes_while_gossip_members_and_Raft_peers_agree() =>
        Assert.Empty(Plan(Member("a", 1), Member("b", 2), Member("c", 3)));

    [Fact]
    public void A_new_server_is_added_without_a_vote() =>
        Assert.Equal(
            [(new RaftServer(new ServerId("d"), "10.0.0.4:8300", Suffrage.NonVoter), false)],
            Plan(Member("a", 1), Member("b", 2), Member("c", 3), Member("d", 4))
        );

    [Fact]
    public void A_server_that_moved_keeps_its_vote() =>
        Assert.Equal([(Voter("b", 9), false)], Plan(Member("a", 1), Member("b", 9), Member("c", 3)));

    [Fact]
    public void All_servers_that_moved_keep_their_votes_even_if_they_exchanged_addresses() =>
        Assert.Equal(
            [(Voter("a", 3), false), (Voter("b", 1), false), (Voter("c", 2), false)],
            Plan(Member("a", 3), Member("b", 1), Member("c", 2))
        );

    [Fact]
    public void A_server_with_a_new_ID_replaces_the_one_at_its_address() =>
        Assert.Equal(
            [(Voter("b", 2), true), (new RaftServer(new ServerId("b2"), "10.0.0.2:8300", Suffrage.NonVoter), false)],
            Plan(Member("a", 1), Member("b", 2, id: "b2"), Member("c", 3))
        );

    [Fact]
    public void A_server_that_failed_stays() =>
        Assert.Empty(Plan(Member("a", 1), Member("b", 2, MemberStatus.Failed), Member("c", 3, MemberStatus.Leaving)));

    [Fact]
    public void A_server_that_left_is_removed() =>
        Assert.Equal([(Voter("c", 3), true)], Plan(Member("a", 1), Member("b", 2), Member("c", 3, MemberStatus.Left)));

    [Fact]
    public void A_server_that_was_renamed_stays() =>
        Assert.Empty(
            Plan(Member("a", 1), Member("b", 2), Member("c", 3, MemberStatus.Left), Member("c-new", 3, id: "c"))
        );

    [Fact]
    public void The_leader_is_never_removed() =>
        Assert.Empty(Plan(Member("a", 1, MemberStatus.Left), Member("b", 2), Member("c", 3)));

    [Fact]
    public void Two_servers_with_the_same_ID_change_nothing_and_both_are_named()
    {
        GossipServer[] members = [Member("a", 1), Member("x", 8, id: "new"), Member("y", 9, id: "new")];
        var plan = RaftPeersPlan.Compute(RaftPeers, members, members, Id("a"));

        Assert.Empty(plan.Changes);
        Assert.Contains("Member 'x (new at 10.0.0.8:8300)' has conflicting node ID with member 'y", plan.Conflicts[0]);
    }

    [Fact]
    public void Two_servers_with_bootstrap_are_not_joined()
    {
        GossipServer[] members = [Member("a", 1, bootstrap: true), Member("d", 4, bootstrap: true)];
        var plan = RaftPeersPlan.Compute(RaftPeers, members, members, Id("a"));

        Assert.Empty(plan.Changes);
        Assert.StartsWith("Two nodes are in bootstrap mode.", Assert.Single(plan.Conflicts), StringComparison.Ordinal);
    }

    private static IEnumerable<(RaftServer, bool)> Plan(params IReadOnlyList<GossipServer> members)
    {
        var plan = RaftPeersPlan.Compute(RaftPeers, members, members, Id("a"));
        Assert.Empty(plan.Conflicts);
        return plan.Changes.Select(static it => (it.Server, it.IsRemoval));
    }

    private static ServerId Id(string id) => new(id);

    private static RaftServer Voter(string id, int host) => new(Id(id), $"10.0.0.{host}:8300", Suffrage.Voter);

    private static GossipServer Member(
        string name,
        int host,
        MemberStatus status = MemberStatus.Alive,
        string? id = null,
        bool bootstrap = false
    )
    {
        var tags = new SortedList<string, string>
        {
            ["role"] = "consul",
            ["dc"] = "dc1",
            ["id"] = id ?? name,
            ["port"] = "8300",
        };
        if (bootstrap)
        {
            tags["bootstrap"] = "1";
        }

        return new GossipServer(ServerMember.From(name, IPAddress.Parse($"10.0.0.{host}"), tags)!, status, "1.16.4"); // A server's tags.
    }
}
