using System.Buffers;
using Praetor.Consensus.Core;
using Praetor.Consensus.Transport;
using Praetor.Consensus.Transport.Messages;
using Xunit;

namespace Praetor.Consensus.Tests.Identity;

/// <summary>Bug: servers of a lost cluster replaced the log of the cluster that had been rebuilt at their addresses.</summary>
public sealed class SenderCheckTests
{
    private static readonly ServerId Self = new("a");
    private static readonly ServerId Peer = new("b");
    private static readonly string[] Kinds = ["heartbeat", "vote", "pre-vote", "snapshot", "transfer"];

    [Theory]
    [InlineData("unknown", "1", true)]
    [InlineData("b", "2", false)]
    [InlineData("b", "", true)]
    [InlineData("unknown", "", false)]
    public void Request_needs_the_cluster_ID_or_else_the_node_ID_of_a_peer(
        string sender,
        string cluster,
        bool isAccepted
    ) =>
        Assert.All(
            Kinds,
            kind =>
                Assert.Equal(
                    isAccepted,
                    Accepts(CreateSelf("1"), new CheckedServer(sender, "b:8300", cluster).Codec, kind)
                )
        );

    [Fact]
    public void Unknown_Consul_leader_is_accepted_when_a_peer_confirms_it()
    {
        var self = CreateSelf("1");
        var consul = new MessageCodec(new("unknown"), "d:8300");
        Assert.False(Accepts(self, consul));

        self.Senders.ConfirmLeader("d:8300");

        Assert.True(Accepts(self, consul));
        Assert.False(Accepts(self, new CheckedServer("other", "d:8300", "2").Codec));
    }

    [Fact]
    public void Empty_server_joins_the_first_leader_but_no_candidate()
    {
        var self = new CheckedServer("a", "a:8300") { HasLog = false };
        var other = new CheckedServer("x", "x:8300", "2").Codec;

        Assert.True(Accepts(self, other, "vote"));
        Assert.True(Accepts(self, new CheckedServer("b", "b:8300", "1").Codec));
        Assert.False(Accepts(self, other));
    }

    [Theory]
    [InlineData("a", true)]
    [InlineData("former owner of the address", false)]
    public void Upgraded_server_adopts_the_ID_only_from_a_request_that_names_it(string receiver, bool isAccepted)
    {
        var self = CreateSelf("");
        var leader = new CheckedServer("unknown", "d:8300", "1");

        Assert.Equal(isAccepted, Accepts(self, leader.Codec, receiver: receiver));
        Assert.Equal(isAccepted ? leader.Identity.Id : null, self.Identity.Id);
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(null, false)]
    public void Address_identifies_only_a_peer_that_runs_Consul(bool? isPraetor, bool isAccepted)
    {
        var self = new CheckedServer("a", "a:8300", "1") { ArePeersPraetor = isPraetor };
        var oldConsul = new MessageCodec(new(""), "b:8300");

        Assert.Equal(isAccepted, Accepts(self, oldConsul));
        Assert.Equal(isAccepted, CountsReply(self, oldConsul));
    }

    /// <summary>Bug: Consul at the address of a Praetor server received entries at which it crashed.</summary>
    [Fact]
    public void Replacement_counts_only_with_the_cluster_and_the_version_of_this_server()
    {
        var self = new CheckedServer("a", "a:8300", "1", version: 2);

        Assert.True(CountsReply(self, new CheckedServer("new", "b:8300", "1", version: 2).Codec));
        Assert.False(CountsReply(self, new CheckedServer("new", "b:8300", "2", version: 2).Codec));
        Assert.False(CountsReply(self, new CheckedServer("new", "b:8300", "1", version: 1).Codec));
        Assert.False(CountsReply(self, new MessageCodec(new("new"), "b:8300")));
    }

    [Fact]
    public void ID_may_be_created_only_while_every_peer_supports_one_and_has_none()
    {
        var self = CreateSelf("");
        var raftPeers = new ServerConfiguration([.. CheckedServer.RaftPeers.Servers.Take(2)]);
        var remembering = new CheckedServer("b", "b:8300", "1");

        CountsReply(self, new CheckedServer("b", "b:8300").Codec);
        Assert.True(self.Senders.AreAllWithoutId(raftPeers));
        Assert.False(self.Senders.AreAllWithoutId(CheckedServer.RaftPeers));

        CountsReply(self, new MessageCodec(Peer, "b:8300"));
        Assert.False(self.Senders.AreAllWithoutId(raftPeers));

        CountsReply(self, remembering.Codec);
        Assert.Equal(remembering.Identity.Id, self.Identity.Id);
    }

    private static CheckedServer CreateSelf(string cluster) => new("a", "a:8300", cluster);

    private static bool Accepts(
        CheckedServer self,
        MessageCodec sender,
        string kind = "heartbeat",
        string receiver = "a"
    )
    {
        var bytes = new ArrayBufferWriter<byte>();
        var (from, to, term) = (sender.Self, new ServerId(receiver), new Term(7));
        if (kind == "snapshot")
        {
            sender.WriteSnapshotHead(SnapshotMark.None, new SnapshotSend(to, term), size: 0, bytes);
            return Passes(() => self.Codec.ReadSnapshotHead(bytes.WrittenSpan[1..], CheckedServer.RaftPeers));
        }

        RaftMessage request = kind switch
        {
            "heartbeat" => new RaftMessage.Heartbeat(from, to, term) { Round = 1 },
            "transfer" => new RaftMessage.TimeoutNow(from, to, term),
            _ => new RaftMessage.RequestVote(from, to, term)
            {
                LastLog = default,
                LastLogTerm = default,
                IsPreVote = kind == "pre-vote",
                IsTransfer = false,
            },
        };
        sender.WriteRequest(request, bytes);
        return Passes(() =>
            self.Codec.ReadRequest((RaftRpc)bytes.WrittenSpan[0], bytes.WrittenSpan[1..], CheckedServer.RaftPeers, term)
        );
    }

    private static bool CountsReply(CheckedServer self, MessageCodec responder)
    {
        var bytes = new ArrayBufferWriter<byte>();
        var request = new RaftMessage.Heartbeat(Self, Peer, new(1)) { Round = 1 };
        responder.WriteReply(
            RaftRpc.AppendEntries,
            new RaftMessage.HeartbeatReply(Peer, Self, new(1)) { IsSuccess = true, Round = 1 },
            bytes
        );
        return Passes(() => self.Codec.ReadReply(request, bytes.WrittenSpan, CheckedServer.RaftPeers, out _));
    }

    private static bool Passes(Action read)
    {
        try
        {
            read();
            return true;
        }
        catch (WrongServerException)
        {
            return false;
        }
    }
}
