using System.Buffers;
using System.Text;
using Praetor.Consensus.Core;
using Praetor.Consensus.Identity;
using Praetor.Consensus.Log;
using Praetor.Consensus.Transport.Messages;
using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Transport;

/// <summary>
/// Converts the core's messages to and from HashiCorp Raft's protocol version 3. Its replies lack some fields, such as
/// the heartbeat round and the match index. These are taken from the corresponding request.
/// </summary>
/// <param name="senders">Checks each message that is read. If null, the codec only converts HashiCorp Raft's fields.</param>
internal sealed class MessageCodec(ServerId self, string address, SenderCheck? senders = null)
{
    // No real log reaches this index, and it leaves ample room before an overflow.
    private const ulong IndexMax = 1UL << 62;

    private readonly byte[] _id = Encoding.UTF8.GetBytes(self.Value);
    private readonly byte[] _address = Encoding.UTF8.GetBytes(address);

    public ServerId Self => self;

    /// <summary>Appends a request with its type byte.</summary>
    public void WriteRequest(RaftMessage request, IBufferWriter<byte> output)
    {
        switch (request)
        {
            case RaftMessage.AppendEntries append:
                Write(RaftRpc.AppendEntries, ToWire(append), output);
                break;
            case RaftMessage.Heartbeat heartbeat:
                var empty = new AppendEntriesRequest
                {
                    Term = heartbeat.Term.Value,
                    Leader = _address,
                    UncappedCommitIndex = heartbeat.LeaderCommit.Value,
                };
                Write(RaftRpc.AppendEntries, Signed(empty, request.To), output);
                break;
            case RaftMessage.RequestVote { IsPreVote: true } voteRequest:
                Write(RaftRpc.RequestPreVote, ToPreVote(voteRequest), output);
                break;
            case RaftMessage.RequestVote voteRequest:
                Write(RaftRpc.RequestVote, ToWire(voteRequest), output);
                break;
            case RaftMessage.TimeoutNow:
                Write(RaftRpc.TimeoutNow, Signed(new TimeoutNowRequest(), request.To), output);
                break;
            default:
                throw new Foundation.InvariantException($"{request} is not a request.");
        }
    }

    /// <summary>Appends the request that precedes a snapshot's bytes.</summary>
    public void WriteSnapshotHead(SnapshotMark mark, SnapshotSend send, long size, IBufferWriter<byte> output) =>
        Write(
            RaftRpc.InstallSnapshot,
            Signed(
                new InstallSnapshotRequest
                {
                    SnapshotVersion = 1,
                    Term = send.Term.Value,
                    Leader = _address,
                    LastLogIndex = mark.Index.Value,
                    LastLogTerm = mark.Term.Value,
                    Peers = ConfigurationCodec.EncodeVoterAddresses(mark.Configuration),
                    Configuration = ConfigurationCodec.Encode(mark.Configuration).ToArray(),
                    ConfigurationIndex = mark.ConfigurationIndex.Value,
                    Size = size,
                },
                send.Peer
            ),
            output
        );

    /// <summary>
    /// Reads a request of another server; for <see cref="RaftRpc.InstallSnapshot"/> there is
    /// <see cref="ReadSnapshotHead"/>.
    /// </summary>
    /// <param name="rpc">The byte before the request.</param>
    /// <param name="frame">The request.</param>
    /// <param name="raftPeers">Maps an address to an ID, for senders that send no ID.</param>
    /// <param name="term">The current term, which is assumed for a request without one.</param>
    /// <exception cref="WireFormatException">The request is malformed, or its entries are not consecutive.</exception>
    public RaftMessage ReadRequest(RaftRpc rpc, ReadOnlySpan<byte> frame, ServerConfiguration raftPeers, Term term)
    {
        switch (rpc)
        {
            case RaftRpc.AppendEntries:
                return FromWire(WireRecords.Decode<AppendEntriesRequest>(frame), raftPeers);
            case RaftRpc.RequestVote:
                var vote = WireRecords.Decode<RequestVoteRequest>(frame);
                return new RaftMessage.RequestVote(
                    IdentifySender(vote, vote.Candidate, raftPeers),
                    self,
                    new Term(vote.Term)
                )
                {
                    LastLog = new LogIndex(vote.LastLogIndex),
                    LastLogTerm = new Term(vote.LastLogTerm),
                    IsPreVote = false,
                    IsTransfer = vote.LeadershipTransfer,
                };
            case RaftRpc.RequestPreVote:
                var voteRequest = WireRecords.Decode<RequestPreVoteRequest>(frame);
                return new RaftMessage.RequestVote(
                    IdentifySender(voteRequest, null, raftPeers),
                    self,
                    new Term(voteRequest.Term)
                )
                {
                    LastLog = new LogIndex(voteRequest.LastLogIndex),
                    LastLogTerm = new Term(voteRequest.LastLogTerm),
                    IsPreVote = true,
                    IsTransfer = false,
                };
            case RaftRpc.TimeoutNow:
                return new RaftMessage.TimeoutNow(
                    IdentifySender(WireRecords.Decode<TimeoutNowRequest>(frame), null, raftPeers),
                    self,
                    term
                );
            default:
                throw new WireFormatException(0, $"a Raft request of type {(byte)rpc}");
        }
    }

    /// <summary>Reads the request that precedes a snapshot's bytes.</summary>
    /// <exception cref="WireFormatException">The bytes are not such a request.</exception>
    public SnapshotHead ReadSnapshotHead(ReadOnlySpan<byte> frame, ServerConfiguration raftPeers)
    {
        var head = WireRecords.Decode<InstallSnapshotRequest>(frame);
        if (head.Size < 0 || head.Configuration is null)
        {
            throw new WireFormatException(0, "a snapshot without its size or configuration");
        }

        if (head.LastLogIndex > IndexMax || head.ConfigurationIndex > head.LastLogIndex || head.LastLogTerm > head.Term)
        {
            throw new WireFormatException(
                0,
                $"a snapshot up to entry {head.LastLogIndex} of term {head.LastLogTerm}, with the configuration of entry "
                    + $"{head.ConfigurationIndex}, from term {head.Term}"
            );
        }

        var mark = new SnapshotMark(
            new LogIndex(head.LastLogIndex),
            new Term(head.LastLogTerm),
            ConfigurationCodec.Decode(head.Configuration),
            new LogIndex(head.ConfigurationIndex)
        );
        return new SnapshotHead(IdentifySender(head, head.Leader, raftPeers), new Term(head.Term), mark, head.Size);
    }

    /// <summary>Appends the reply to a request: an empty error, then the response.</summary>
    public void WriteReply(RaftRpc rpc, RaftMessage reply, IBufferWriter<byte> output)
    {
        var writer = new MsgPackWriter(output);
        writer.WriteString("");
        switch (rpc, reply)
        {
            case (RaftRpc.AppendEntries, RaftMessage.AppendReply append):
                Signed(
                        new AppendEntriesResponse
                        {
                            Term = append.Term.Value,
                            LastLog = append.LastLog.Value,
                            Success = append.IsSuccess,
                            NoRetryBackoff = !append.IsSuccess && append.ContradictedTerm == default,
                            ContradictedTerm = append.ContradictedTerm.Value,
                        }
                    )
                    .WriteMsgPack(ref writer);
                break;
            case (RaftRpc.AppendEntries, RaftMessage.HeartbeatReply beat):
                Signed(
                        new AppendEntriesResponse
                        {
                            Term = beat.Term.Value,
                            Success = beat.IsSuccess,
                            Objects = beat.Objects,
                        }
                    )
                    .WriteMsgPack(ref writer);
                break;
            case (RaftRpc.InstallSnapshot, RaftMessage.AppendReply install):
                Signed(new InstallSnapshotResponse { Term = install.Term.Value, Success = install.IsSuccess })
                    .WriteMsgPack(ref writer);
                break;
            case (RaftRpc.RequestVote, RaftMessage.VoteReply vote):
                Signed(
                        new RequestVoteResponse
                        {
                            Term = vote.Term.Value,
                            Granted = vote.IsGranted,
                            HasNoLog = vote.HasNoLog,
                        }
                    )
                    .WriteMsgPack(ref writer);
                break;
            case (RaftRpc.RequestPreVote, RaftMessage.VoteReply vote):
                Signed(
                        new RequestPreVoteResponse
                        {
                            Term = vote.Term.Value,
                            Granted = vote.IsGranted,
                            HasNoLeader = vote.HasNoLeader,
                            HasNoLog = vote.HasNoLog,
                        }
                    )
                    .WriteMsgPack(ref writer);
                break;
            case (RaftRpc.TimeoutNow, RaftMessage.TimeoutNow):
                Signed(new TimeoutNowResponse()).WriteMsgPack(ref writer);
                break;
            default:
                throw new Foundation.InvariantException($"{reply} is no reply to {rpc}.");
        }
    }

    /// <summary>Reads a reply: an error text, then the response.</summary>
    /// <param name="request">The corresponding request.</param>
    /// <param name="frame">The encoded error text and response.</param>
    /// <param name="raftPeers">Used to validate the sender of the reply.</param>
    /// <param name="error">The text; empty when the request was processed.</param>
    /// <returns>The reply for the core. Null after an error, and for a TimeoutNow request.</returns>
    /// <exception cref="WireFormatException">The bytes are not a valid reply to that request.</exception>
    /// <exception cref="WrongServerException">The reply comes from another server.</exception>
    public RaftMessage? ReadReply(
        RaftMessage request,
        ReadOnlySpan<byte> frame,
        ServerConfiguration raftPeers,
        out string error
    )
    {
        var reader = new MsgPackReader(frame);
        error = reader.ReadString();
        if (error.Length > 0)
        {
            return null;
        }

        switch (request)
        {
            case RaftMessage.AppendEntries append:
                var appended = AppendEntriesResponse.ReadMsgPack(ref reader);
                senders?.CheckReply(appended, request.To, raftPeers);
                return new RaftMessage.AppendReply(request.To, request.From, new Term(appended.Term))
                {
                    IsSuccess = appended.Success,
                    Index = appended.Success ? append.Last : append.Previous,
                    LastLog = new LogIndex(appended.LastLog),
                    ContradictedTerm = new Term(appended.ContradictedTerm),
                };
            case RaftMessage.Heartbeat heartbeat:
                var beat = AppendEntriesResponse.ReadMsgPack(ref reader);
                senders?.CheckReply(beat, request.To, raftPeers);
                return new RaftMessage.HeartbeatReply(request.To, request.From, new Term(beat.Term))
                {
                    IsSuccess = beat.Success,
                    Round = heartbeat.Round,
                    Objects = beat.Objects,
                };
            case RaftMessage.RequestVote { IsPreVote: true }:
                var response = RequestPreVoteResponse.ReadMsgPack(ref reader);
                senders?.CheckReply(response, request.To, raftPeers);
                return Vote(
                    request,
                    response.Granted ? request.Term : new Term(response.Term),
                    response.Granted,
                    true
                ) with
                {
                    HasNoLeader = response.HasNoLeader,
                    HasNoLog = response.HasNoLog,
                };
            case RaftMessage.RequestVote:
                var vote = RequestVoteResponse.ReadMsgPack(ref reader);
                senders?.CheckReply(vote, request.To, raftPeers);
                return Vote(request, new Term(vote.Term), vote.Granted, false) with { HasNoLog = vote.HasNoLog };
            default:
                return null;
        }
    }

    /// <summary>Reads the reply to a snapshot, and returns whether the server has installed the snapshot.</summary>
    /// <exception cref="IOException">The reply is an error, or comes from another server.</exception>
    public bool ReadSnapshotReply(ReadOnlySpan<byte> frame, ServerId peer, ServerConfiguration raftPeers)
    {
        var reader = new MsgPackReader(frame);
        var response = reader.ReadString() is { Length: > 0 } error
            ? throw new IOException($"the server replied: {error}")
            : InstallSnapshotResponse.ReadMsgPack(ref reader);
        senders?.CheckReply(response, peer, raftPeers);
        return response.Success;
    }

    private static RaftMessage.VoteReply Vote(RaftMessage request, Term term, bool isGranted, bool isPreVote) =>
        new(request.To, request.From, term) { IsGranted = isGranted, IsPreVote = isPreVote };

    private static void Write<T>(RaftRpc rpc, T request, IBufferWriter<byte> output)
        where T : IWireRecord<T>
    {
        output.Write([(byte)rpc]);
        WireRecords.Encode(request, output);
    }

    private AppendEntriesRequest ToWire(RaftMessage.AppendEntries append) =>
        Signed(
            new AppendEntriesRequest
            {
                Term = append.Term.Value,
                Leader = _address,
                PrevLogEntry = append.Previous.Value,
                PrevLogTerm = append.PreviousTerm.Value,
                UncappedCommitIndex = append.LeaderCommit.Value,
                Entries = append.Entries,
                // A HashiCorp Raft follower commits up to this index without checking. It could commit a deposed
                // leader's entries that follow the entries of this message.
                LeaderCommitIndex = LogIndex.Min(append.LeaderCommit, append.Last).Value,
            },
            append.To
        );

    private RequestVoteRequest ToWire(RaftMessage.RequestVote voteRequest) =>
        Signed(
            new RequestVoteRequest
            {
                Term = voteRequest.Term.Value,
                Candidate = _address,
                LastLogIndex = voteRequest.LastLog.Value,
                LastLogTerm = voteRequest.LastLogTerm.Value,
                LeadershipTransfer = voteRequest.IsTransfer,
            },
            voteRequest.To
        );

    private RequestPreVoteRequest ToPreVote(RaftMessage.RequestVote voteRequest) =>
        Signed(
            new RequestPreVoteRequest
            {
                Term = voteRequest.Term.Value,
                LastLogIndex = voteRequest.LastLog.Value,
                LastLogTerm = voteRequest.LastLogTerm.Value,
            },
            voteRequest.To
        );

    private T Signed<T>(T message, ServerId? receiver = null)
        where T : RpcHeader =>
        message with
        {
            ProtocolVersion = RpcHeader.Version,
            Id = _id,
            Address = _address,
            RaftClusterId = senders?.ClusterId ?? "",
            ClusterVersion = senders?.ClusterVersion ?? 0,
            Receiver = senders is null ? "" : receiver?.Value ?? "",
        };

    private RaftMessage FromWire(AppendEntriesRequest append, ServerConfiguration raftPeers)
    {
        var sender = IdentifySender(append, append.Leader, raftPeers);
        var commit = new LogIndex(Math.Max(append.LeaderCommitIndex, append.UncappedCommitIndex));
        if (append is { PrevLogEntry: 0, PrevLogTerm: 0, LeaderCommitIndex: 0, Entries: null or { Count: 0 } })
        {
            // The leader remembers which round its request belonged to.
            return new RaftMessage.Heartbeat(sender, self, new Term(append.Term)) { Round = 0, LeaderCommit = commit };
        }

        var entries = append.Entries ?? [];
        var (index, term) = (append.PrevLogEntry, append.PrevLogTerm);
        foreach (var entry in entries)
        {
            if (entry.Index.Value != index + 1 || entry.Term.Value < term || entry.Term.Value > append.Term)
            {
                throw new WireFormatException(0, $"entry {entry.Index} of term {entry.Term} after {index} of {term}");
            }

            if (entry.Type == LogEntryType.Configuration)
            {
                ConfigurationCodec.Decode(entry.Data.Span); // A decoding error in the core would end the process.
            }

            (index, term) = (index + 1, entry.Term.Value);
        }

        return new RaftMessage.AppendEntries(sender, self, new Term(append.Term))
        {
            Previous = new LogIndex(append.PrevLogEntry),
            PreviousTerm = new Term(append.PrevLogTerm),
            Entries = entries,
            LeaderCommit = commit,
        };
    }

    /// <summary>
    /// Checks the sender, and returns its ID. Old versions send only an address, which is looked up in the
    /// configuration. An unknown address is itself used as the ID.
    /// </summary>
    private ServerId IdentifySender(RpcHeader header, byte[]? leaderOrCandidate, ServerConfiguration raftPeers)
    {
        var address = TextPool.Get(header.Address is { Length: > 0 } own ? own : leaderOrCandidate);
        var sender = header.Id is { Length: > 0 } id
            ? new ServerId(TextPool.Get(id))
            : FindByAddress(address, raftPeers);
        senders?.CheckRequest(header, sender, address);
        return sender;
    }

    private static ServerId FindByAddress(string address, ServerConfiguration raftPeers)
    {
        foreach (var server in raftPeers.Servers)
        {
            if (server.Address == address)
            {
                return server.Id;
            }
        }

        return new ServerId(address);
    }
}

/// <summary>What precedes the bytes of a snapshot.</summary>
internal sealed record SnapshotHead(ServerId From, Term Term, SnapshotMark Mark, long Size);
