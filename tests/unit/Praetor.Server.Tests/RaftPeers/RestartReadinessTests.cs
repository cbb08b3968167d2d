using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.RaftPeers;
using Praetor.ServerCalls;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Server.Tests.RaftPeers;

public sealed class RestartReadinessTests
{
    private static readonly RaftServer Own = new(new ServerId("a"), "10.0.0.1:8300", Suffrage.Voter);
    private static readonly RaftView Voter = new()
    {
        Configuration = new([Own]),
        ConfigurationIndex = new LogIndex(7),
        LastLog = new LogIndex(7),
        Commit = new LogIndex(7),
        HasMatchedLeader = true,
        Role = RaftRole.Follower,
        Applied = default,
        Term = default,
        Leader = null,
        IsReadyLeader = false,
        LastLogTerm = default,
        Stored = default,
        Snapshot = default,
        SnapshotTerm = default,
        LastContact = null,
    };

    private readonly ManualClock _clock = new();
    private RaftView _view = Voter with { HasMatchedLeader = false };

    [Fact]
    public async Task Leader_is_hidden_until_it_lists_the_server_as_a_voter()
    {
        var link = Start();
        RaftView[] early =
        [
            _view,
            Voter with
            {
                Term = new Term(1),
            },
            Voter with
            {
                Commit = new LogIndex(6),
            },
            Voter with
            {
                Configuration = ServerConfiguration.Empty,
            },
            Voter with
            {
                Configuration = new([Own with { Suffrage = Suffrage.NonVoter }]),
            },
            Voter with
            {
                Configuration = new([Own with { Address = "10.0.0.2:8300" }]),
            },
        ];
        foreach (var view in early)
        {
            _view = view;
            Assert.False(await ShowsLeaderAsync(link));
        }

        _view = Voter;
        Assert.True(await ShowsLeaderAsync(link));
        _view = early[0];
        Assert.True(await ShowsLeaderAsync(link));
    }

    [Fact]
    public async Task Wait_lasts_at_most_two_minutes()
    {
        var link = Start();
        _clock.Advance(TimeSpan.FromSeconds(119));
        Assert.False(await ShowsLeaderAsync(link));
        _clock.Advance(TimeSpan.FromSeconds(1));
        Assert.True(await ShowsLeaderAsync(link));
    }

    [Fact]
    public async Task Read_replicas_other_datacenters_and_new_servers_do_not_wait()
    {
        Assert.True(await ShowsLeaderAsync(Start(isReadReplica: true)));
        Assert.True(await ShowsLeaderAsync(Start(), "dc2"));
        _view = _view with { LastLog = default };
        Assert.True(await ShowsLeaderAsync(Start()));
    }

    private static async Task<bool> ShowsLeaderAsync(RestartReadiness link, string datacenter = "dc1") =>
        (await link.CallAsync(StatusMethods.Leader, new() { Datacenter = datacenter }, CancellationToken.None)).Value
        == "leader";

    private RestartReadiness Start(bool isReadReplica = false)
    {
        var local = new RaftOptions { LocalId = Own.Id, LocalAddress = Own.Address };
        var link = new RestartReadiness(new KnownLeader(), local, () => _view, "dc1", _clock);
        link.Start(isReadReplica);
        return link;
    }

    private sealed class KnownLeader : IServerLink
    {
        public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
            RpcMethod<TRequest, TReply> method,
            TRequest request,
            CancellationToken cancellationToken
        ) => ValueTask.FromResult(RpcResult.Success((TReply)(object)"leader"));
    }
}
