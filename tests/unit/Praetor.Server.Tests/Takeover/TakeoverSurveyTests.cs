using Praetor.Links;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Server.Takeover;
using Xunit;

namespace Praetor.Server.Tests.Takeover;

/// <summary>The server "old" is being replaced. Each server's address is its name.</summary>
public sealed class TakeoverSurveyTests
{
    private static readonly Peer Agreed = new(Leader: "a", LastTerm: 2, Peers: "a b c");

    private readonly ScriptedServers _servers = new();

    [Fact]
    public async Task Takeover_proceeds_when_all_peers_have_removed_the_old_server() =>
        Assert.IsType<TakeoverStep.Proceed>(await NextAsync());

    [Fact]
    public async Task Server_that_gossip_reports_as_alive_is_not_removed() =>
        Assert.IsType<TakeoverStep.WaitForFailure>(await NextAsync(alive: "a b c old"));

    [Theory]
    [InlineData("")]
    [InlineData("b c")]
    public async Task Nothing_changes_unless_the_leader_itself_responds(string alive) =>
        Assert.IsType<TakeoverStep.WaitForLeader>(await NextAsync(alive));

    [Fact]
    public async Task Nothing_changes_under_a_leader_that_has_lost_its_quorum()
    {
        _servers.HasQuorum = false;

        Assert.IsType<TakeoverStep.WaitForLeader>(await NextAsync());
    }

    [Fact]
    public async Task Old_server_is_removed_while_it_is_a_peer()
    {
        _servers.StateOf = static _ => Agreed with { Peers = "a b c old" };

        Assert.Equal(new TakeoverStep.RemoveOldServer("old"), await NextAsync());
    }

    [Fact]
    public async Task Majority_is_not_enough_because_it_may_consist_of_non_voters()
    {
        _servers.StateOf = static name => name == "c" ? null : Agreed;

        Assert.Equal(new TakeoverStep.RemoveOldServer("c"), await NextAsync());
    }

    [Theory]
    [InlineData("a", 2, "a b c old", false)]
    [InlineData("a", 2, "a b c old", true)]
    [InlineData("a", 1, "a b c", false)]
    [InlineData("a", 3, "a b c", true)]
    [InlineData("b", 2, "a b c", true)]
    public async Task Peer_must_agree_with_the_leader_in_both_rounds(
        string leader,
        int term,
        string peers,
        bool isSecondRound
    )
    {
        _servers.StateOf = name =>
            name == "c" && _servers.HasServedRead == isSecondRound ? new Peer(leader, (ulong)term, peers) : Agreed;

        Assert.Equal(new TakeoverStep.RemoveOldServer("c"), await NextAsync());
    }

    [Fact]
    public async Task Leader_that_is_removing_itself_confirms_nothing()
    {
        _servers.StateOf = static _ => Agreed with { Peers = "b c" };

        Assert.Equal(new TakeoverStep.RemoveOldServer("a"), await NextAsync());
    }

    private ValueTask<TakeoverStep> NextAsync(string alive = "a b c")
    {
        var servers = alive
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(static name => new ServerAddress(name, "dc1", name, UsesTls: false));
        var survey = new TakeoverSurvey(_servers, TimeProvider.System);
        return survey.NextAsync("old", [.. servers], TestContext.Current.CancellationToken);
    }

    private sealed record Peer(string Leader, ulong LastTerm, string Peers);

    private sealed class ScriptedServers : IRemoteServers
    {
        public Func<string, Peer?> StateOf { get; set; } = static _ => Agreed;

        public bool HasQuorum { get; set; } = true;

        public bool HasServedRead { get; private set; }

        public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
            ServerAddress server,
            RpcMethod<TRequest, TReply> method,
            TRequest request,
            CancellationToken cancellationToken
        )
        {
            var isConsistent = request is QueryOptions { RequireConsistent: true };
            if (StateOf(server.Name) is not { } peer || (isConsistent && !HasQuorum))
            {
                return new(new RpcError(RpcErrorCode.NoResponse, "no response"));
            }

            HasServedRead |= isConsistent;
            object[] replies =
            [
                peer.Leader,
                peer.Peers.Split(' '),
                new RaftStatsReply { LastTerm = peer.LastTerm },
                new IndexedNodeServices(),
            ];
            return new(RpcResult.Success(replies.OfType<TReply>().Single()));
        }
    }
}
