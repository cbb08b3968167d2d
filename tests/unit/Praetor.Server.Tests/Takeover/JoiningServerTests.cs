using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Server.Takeover;
using Xunit;

namespace Praetor.Server.Tests.Takeover;

public sealed class JoiningServerTests
{
    [Theory]
    [InlineData("new", Suffrage.Voter, 7, false, true)]
    [InlineData("new", Suffrage.Voter, 6, false, false)]
    [InlineData("new", Suffrage.NonVoter, 7, false, false)]
    [InlineData("new", Suffrage.NonVoter, 7, true, true)]
    [InlineData("old", Suffrage.Voter, 7, false, false)]
    [InlineData("old", Suffrage.NonVoter, 7, true, false)]
    public void Server_is_ready_when_it_has_applied_its_own_promotion(
        string peer,
        Suffrage suffrage,
        int applied,
        bool isReadReplica,
        bool isReady
    )
    {
        var raft = new RaftView
        {
            Configuration = new([new RaftServer(new ServerId(peer), "10.0.0.1:8300", suffrage)]),
            ConfigurationIndex = new LogIndex(7),
            LastLog = new LogIndex(7),
            Commit = new LogIndex((ulong)applied),
            Applied = new LogIndex((ulong)applied),
            Role = RaftRole.Follower,
            Term = default,
            Leader = null,
            IsReadyLeader = false,
            LastLogTerm = default,
            Stored = default,
            Snapshot = default,
            SnapshotTerm = default,
            LastContact = null,
        };

        Assert.Equal(isReady, JoiningServer.HasJoined(raft, new ServerId("new"), isReadReplica));
    }
}
