using System.Buffers;
using Praetor.Consensus.Core;
using Praetor.Consensus.Tests.Core;
using Praetor.Consensus.Transport;
using Praetor.Consensus.Transport.Messages;
using Praetor.Foundation.Wire;
using Xunit;

namespace Praetor.Consensus.Tests.Transport;

/// <summary>
/// Bug: a follower behind a slow link reported a fresh state. The codec had limited the leader's commit index to the
/// last entry of each message, so every message seemed to complete the follower's log.
/// </summary>
/// <remarks>The leader commits with the follower "b". Its messages for "c" pass through the codec.</remarks>
public sealed class SlowLinkTests
{
    private const double StepSeconds = 0.25;

    private static readonly ServerId Sender = new("b");
    private static readonly MessageCodec Codec = new(Sender, "b:8300");

    private readonly CoreBench _leader = new();
    private readonly CoreBench _follower = new();
    private readonly Queue<byte[]> _link = new();

    public SlowLinkTests()
    {
        _leader.Lead().Match("b", 2).Match("c", 2);
        _follower.Receive(CoreBench.Entries("b", term: 2, previous: 1, previousTerm: 1, commit: 2, 2)).Persist();
    }

    private double? AgeSeconds => (_follower.Core.Now - _follower.Core.Role.KeptUpAt)?.TotalSeconds;

    [Fact]
    public void Follower_reports_the_time_that_its_entries_have_waited_in_the_link()
    {
        // The link delivers nothing for ten seconds, and then only the oldest message.
        for (var step = 0; step < 40; step++)
        {
            Write(entries: 1);
        }

        Deliver(_link.Dequeue());
        Assert.InRange(AgeSeconds ?? 0, 7.5, 10);
    }

    [Fact]
    public void Follower_that_is_always_a_few_entries_behind_a_busy_leader_stays_fresh()
    {
        for (var step = 0; step < 40; step++)
        {
            var earlier = _link.Count;
            Write(entries: 100);
            for (var message = 0; message < earlier; message++)
            {
                Deliver(_link.Dequeue());
            }

            Assert.True(_follower.Core.Log.Last < _leader.Core.Commit);
            Assert.InRange(AgeSeconds ?? -1, 0, StepSeconds);
        }
    }

    [Fact]
    public void Follower_receives_a_commit_index_beyond_the_entries_but_Consul_does_not_read_it()
    {
        var frame = Encode(CoreBench.Entries("b", term: 2, previous: 2, previousTerm: 2, commit: 50, 2));

        Assert.Equal(3UL, WireRecords.Decode<AppendEntriesRequest>(frame).LeaderCommitIndex);
        Assert.Equal(new LogIndex(50), Assert.IsType<RaftMessage.AppendEntries>(Decode(frame)).LeaderCommit);
    }

    private static byte[] Encode(RaftMessage message)
    {
        var output = new ArrayBufferWriter<byte>();
        Codec.WriteRequest(message, output);
        return output.WrittenSpan[1..].ToArray();
    }

    private static RaftMessage Decode(byte[] frame) =>
        new MessageCodec(CoreBench.Me, "a:8300").ReadRequest(
            RaftRpc.AppendEntries,
            frame,
            ServerConfiguration.Empty,
            default
        );

    /// <summary>Lets the leader commit new entries, and lets one step of time pass.</summary>
    private void Write(int entries)
    {
        for (var entry = 0; entry < entries; entry++)
        {
            Transmit(_leader.Propose("x"));
        }

        Transmit(_leader.Persist());
        Transmit(_leader.Match("b", _leader.Core.Log.Last.Value));
        _follower.Tick(StepSeconds);
        Transmit(_leader.Tick(StepSeconds));
    }

    /// <summary>Heartbeats have their own connection, so they do not wait behind entries.</summary>
    private void Transmit(CoreBench leader)
    {
        foreach (var message in leader.Sent.Where(static it => it.To.Value == "c"))
        {
            if (message is RaftMessage.Heartbeat)
            {
                _follower.Receive(Decode(Encode(message)));
            }
            else
            {
                _link.Enqueue(Encode(message));
            }
        }
    }

    private void Deliver(byte[] frame)
    {
        _follower.Receive(Decode(frame)).Persist();
        Transmit(_leader.Match("c", _follower.Core.Log.Last.Value));
    }
}
