using Praetor.Consensus.Core;
using Xunit;

namespace Praetor.Consensus.Tests.Core;

/// <summary>Bug: the leader replayed a deleted config entry to a joining Consul server, which then crashed.</summary>
public sealed class ReplayFloorTests
{
    // Entry 2 is the leader's first, the entries 3 and 4 are commands, and entry 5 adds the non-voter d.
    private readonly CoreBench _bench = new CoreBench()
        .Lead()
        .Propose("x")
        .Propose("y")
        .Persist()
        .Match("b", 4)
        .Step(new MembershipRequest(new MembershipChange.Put(new(new ServerId("d"), "d:8300", Suffrage.NonVoter))))
        .Tick(0.1);

    private IEnumerable<ulong> SentEntries =>
        from message in _bench.Sent.OfType<RaftMessage.AppendEntries>()
        where message.To.Value == "d"
        from entry in message.Entries
        select entry.Index.Value;

    [Fact]
    public void Follower_behind_the_replay_floor_gets_no_entries_and_waits_for_a_recent_enough_snapshot()
    {
        _bench.Core.ReplayLimit = new(Applied: new LogIndex(4), Floor: new LogIndex(4));
        TakeSnapshot(3);

        _bench.Reject("d", previous: 5, lastLog: 3);

        Assert.Empty(SentEntries);
        Assert.Empty(_bench.Effects.SnapshotSends);
        Assert.True(_bench.Effects.IsSnapshotDue);
        Assert.False(_bench.Persist().Effects.IsSnapshotDue);

        TakeSnapshot(4);

        Assert.Contains(_bench.Effects.SnapshotSends, static it => it.Peer.Value == "d");
    }

    [Fact]
    public void New_leader_sends_no_entries_to_a_non_voter_until_it_knows_the_replay_floor()
    {
        _bench.Core.ReplayLimit = new(Applied: new LogIndex(1), Floor: default);
        _bench.Reject("d", previous: 5, lastLog: 3);
        Assert.Empty(SentEntries);

        _bench.Core.ReplayLimit = new(Applied: new LogIndex(4), Floor: new LogIndex(3));
        _bench.Persist();
        Assert.Equal([4UL, 5UL], SentEntries);
    }

    private void TakeSnapshot(ulong index) =>
        _bench.Step(
            new RaftInput.SnapshotTaken(
                new(new LogIndex(index), _bench.Core.Term, _bench.Core.Configuration, new LogIndex(1))
            )
        );
}
