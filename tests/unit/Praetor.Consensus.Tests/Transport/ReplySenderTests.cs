using System.Buffers;
using Praetor.Consensus.Core;
using Praetor.Consensus.Tests.Identity;
using Praetor.Consensus.Transport;
using Praetor.Consensus.Transport.Messages;
using Xunit;

namespace Praetor.Consensus.Tests.Transport;

/// <summary>
/// Bug: a reply counted for the server that was asked, whichever server had responded, so one follower could make a
/// majority.
/// </summary>
public sealed class ReplySenderTests
{
    private static readonly ServerId Leader = new("a");
    private static readonly ServerId Asked = new("b");
    private static readonly Term Current = new(1);

    [Theory]
    [InlineData("append")]
    [InlineData("heartbeat")]
    [InlineData("vote")]
    [InlineData("pre-vote")]
    public void Reply_is_accepted_only_from_the_addressed_server_or_a_new_server_at_its_address(string kind)
    {
        Assert.Equal(Asked, ReplyFrom("b", "moved:8300", kind)?.From);
        // HashiCorp Raft before 1.3 sends no ID.
        Assert.Equal(Asked, ReplyFrom("", "", kind)?.From);
        Assert.Equal(Asked, ReplyFrom("new", "b:8300", kind)?.From);
        Assert.Throws<WrongServerException>(() => ReplyFrom("c", "c:8300", kind));
        Assert.Throws<WrongServerException>(() => ReplyFrom("c", "b:8300", kind));
        Assert.Throws<WrongServerException>(() => ReplyFrom("new", "relayed:8300", kind));
    }

    private static RaftMessage? ReplyFrom(string responder, string address, string kind)
    {
        var raftPeers = new ServerConfiguration([
            new(Asked, "b:8300", Suffrage.Voter),
            new(new ServerId("c"), "c:8300", Suffrage.Voter),
        ]);
        var (rpc, request, reply) = BuildExchange(kind);
        var bytes = new ArrayBufferWriter<byte>();
        new CheckedServer(responder, address).Codec.WriteReply(rpc, reply, bytes);
        return new CheckedServer("a", "a:8300").Codec.ReadReply(request, bytes.WrittenSpan, raftPeers, out _);
    }

    private static (RaftRpc Rpc, RaftMessage Request, RaftMessage Reply) BuildExchange(string kind) =>
        kind switch
        {
            "append" => (
                RaftRpc.AppendEntries,
                new RaftMessage.AppendEntries(Leader, Asked, Current)
                {
                    Previous = default,
                    PreviousTerm = default,
                    Entries = [],
                    LeaderCommit = default,
                },
                new RaftMessage.AppendReply(Asked, Leader, Current)
                {
                    IsSuccess = true,
                    Index = default,
                    LastLog = default,
                }
            ),
            "heartbeat" => (
                RaftRpc.AppendEntries,
                new RaftMessage.Heartbeat(Leader, Asked, Current) { Round = 1 },
                new RaftMessage.HeartbeatReply(Asked, Leader, Current) { IsSuccess = true, Round = 1 }
            ),
            _ => (
                kind == "vote" ? RaftRpc.RequestVote : RaftRpc.RequestPreVote,
                new RaftMessage.RequestVote(Leader, Asked, Current)
                {
                    LastLog = default,
                    LastLogTerm = default,
                    IsPreVote = kind != "vote",
                    IsTransfer = false,
                },
                new RaftMessage.VoteReply(Asked, Leader, Current) { IsGranted = true, IsPreVote = kind != "vote" }
            ),
        };
}
