using Google.Protobuf;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Foundation;
using Praetor.Foundation.Wire;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;
using Praetor.Model.Versions;
using Praetor.Server.Versions;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>Proposes commands to Raft and returns the result of applying them.</summary>
/// <remarks>Each method whose command can carry a <see cref="CommandAuthor"/> requires one.</remarks>
internal sealed class Proposals(RaftNode raft, StateStore store, StateQuota quota, VersionGate gate)
{
    /// <summary>The bytes by which the state may grow before it reaches its quota.</summary>
    public long RoomBytes => quota.BytesMax == 0 ? long.MaxValue : quota.BytesMax - quota.Bytes;

    private static readonly EmptyReply Nothing = new();

    // Numbers the chunked commands. The counter may restart with the process, because chunks from other terms are
    // discarded and a restarted server never leads in the same term again.
    private ulong _lastChunked;

    /// <summary>
    /// False until a new leader has applied the entries of earlier terms, from which it learns the lock delays.
    /// </summary>
    public bool KnowsLockDelays => HasNewestState;

    /// <summary>Whether this server is the leader and has applied all entries that earlier leaders committed.</summary>
    public bool HasNewestState => raft.ServesNewest;

    /// <summary>Proposes a command that has no condition, and waits until it is applied here.</summary>
    public ValueTask<RpcResult<EmptyReply>> ProposeAsync<TCommand>(
        MessageType type,
        TCommand command,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
        where TCommand : IWireRecord<TCommand> =>
        ProposeRecordAsync(type, command, author, ToEmptyReply, cancellationToken);

    /// <summary>Proposes a command regardless of the state quota. Used for membership changes from gossip.</summary>
    public async ValueTask<RpcResult<EmptyReply>> ProposeWithoutQuotaAsync<TCommand>(
        MessageType type,
        TCommand command,
        CancellationToken cancellationToken
    )
        where TCommand : IWireRecord<TCommand> =>
        ToResult(await AppendAsync(Command.Encode(type, command), cancellationToken), ToEmptyReply);

    /// <summary>
    /// Writes system metadata that a restore must keep. A restore copies such records while it holds the gate, so it
    /// would lose a write that did not wait for the gate. The command must use no feature of a cluster version.
    /// </summary>
    public ValueTask<RpcError?> WriteBetweenRestoresAsync(
        SystemMetadataRequest command,
        CommandAuthor author,
        CancellationToken cancellationToken
    ) =>
        gate.CloseAsync(
            async _ => (await ProposeAsync(MessageType.SystemMetadata, command, author, CancellationToken.None)).Error,
            cancellationToken
        );

    /// <summary>Proposes a command that is a list of records.</summary>
    public ValueTask<RpcResult<EmptyReply>> ProposeListAsync<TRecord>(
        MessageType type,
        IReadOnlyList<TRecord> records,
        CancellationToken cancellationToken
    )
        where TRecord : IWireRecord<TRecord> =>
        ProposeAsync(type, Command.EncodeList(type, records), CommandAuthor.None, ToEmptyReply, cancellationToken);

    /// <summary>Proposes a peering command, which is a protobuf message. It succeeds even if nothing changes.</summary>
    public ValueTask<RpcResult<EmptyReply>> ProposeMessageAsync(
        MessageType type,
        IMessage command,
        CancellationToken cancellationToken
    ) =>
        ProposeAsync(
            type,
            Command.EncodeMessage(type, command),
            CommandAuthor.None,
            static _ => Nothing,
            cancellationToken
        );

    /// <summary>Proposes a command that may have a condition. Returns false if the condition did not hold.</summary>
    public ValueTask<RpcResult<bool>> ProposeConditionalAsync<TCommand>(
        MessageType type,
        TCommand command,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
        where TCommand : IWireRecord<TCommand> =>
        ProposeRecordAsync(type, command, author, WasConditionMet, cancellationToken);

    /// <summary>
    /// Proposes a command that is correct only for the state that the caller has read, such as a default for a missing
    /// record. Returns false if the command has a condition that did not hold.
    /// </summary>
    /// <remarks>
    /// If a restore has replaced that state, the command could destroy restored records. The method then proposes
    /// nothing and returns <see cref="RpcError.NoLeader"/>, so that the caller starts again as after an election.
    /// </remarks>
    public ValueTask<RpcResult<bool>> ProposeUnlessRestoredAsync<TCommand>(
        StateVersion read,
        MessageType type,
        TCommand command,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
        where TCommand : IWireRecord<TCommand> =>
        gate.PassAsync<bool>(
            command,
            FeatureSearch.In(command),
            async () =>
                store.View().Version.Epoch == read.Epoch
                    ? await ProposeAsync(
                        type,
                        Command.Encode(type, command),
                        author,
                        WasConditionMet,
                        CancellationToken.None
                    )
                    : RpcError.NoLeader,
            cancellationToken
        );

    /// <summary>Proposes a transaction. A rollback is not an error: the response lists the failed operations.</summary>
    public ValueTask<RpcResult<TxnResponse>> ProposeTxnAsync(
        TxnRequest request,
        CommandAuthor author,
        CancellationToken cancellationToken
    ) =>
        ProposeRecordAsync(
            MessageType.Txn,
            request,
            author,
            static result => result is CommandResult.Transaction txn ? txn.Response : throw Unexpected(result),
            cancellationToken
        );

    /// <summary>Proposes an entry at which every server hashes its state, and returns its index.</summary>
    public ValueTask<RpcResult<ulong>> ProposeCheckpointAsync(CancellationToken cancellationToken) =>
        ProposeAsync(
            MessageType.RaftLogVerifierCheckpoint,
            Command.Encode(MessageType.RaftLogVerifierCheckpoint, new EmptyRequest()),
            CommandAuthor.None,
            static result => result is CommandResult.Checkpoint at ? at.Index : throw Unexpected(result),
            cancellationToken
        );

    /// <summary>Proposes a CA command that returns a unique number for a certificate.</summary>
    public ValueTask<RpcResult<ulong>> ProposeNumberAsync<TCommand>(
        MessageType type,
        TCommand command,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
        where TCommand : IWireRecord<TCommand> =>
        ProposeRecordAsync(
            type,
            command,
            author,
            static result => result is CommandResult.Serial serial ? serial.Value : throw Unexpected(result),
            cancellationToken
        );

    /// <summary>Proposes a manual assignment of virtual IPs to a service.</summary>
    public ValueTask<RpcResult<ManualVirtualIPsReply>> ProposeAddressesAsync(
        ServiceVirtualIP addresses,
        CancellationToken cancellationToken
    ) =>
        ProposeRecordAsync(
            MessageType.UpdateVirtualIP,
            addresses,
            CommandAuthor.None,
            static result =>
                result is CommandResult.AddressesTaken taken
                    ? new ManualVirtualIPsReply
                    {
                        Found = true,
                        UnassignedFrom = taken.From.Count > 0 ? taken.From : null,
                    }
                    : ManualVirtualIPsReply.Empty,
            cancellationToken
        );

    /// <summary>Returns the error for a command without a condition that was not applied, or null.</summary>
    public static RpcError? ToError(ProposeOutcome outcome) => ToResult(outcome, ToEmptyReply).Error;

    private ValueTask<RpcResult<TReply>> ProposeRecordAsync<TCommand, TReply>(
        MessageType type,
        TCommand command,
        CommandAuthor author,
        Func<ApplyResult?, TReply> replyOf,
        CancellationToken cancellationToken
    )
        where TCommand : IWireRecord<TCommand> =>
        FeatureSearch.In(command) is { } features
            ? gate.PassAsync(
                command,
                features,
                Deferred(type, Command.Encode(type, command), author, replyOf),
                cancellationToken
            )
            : ProposeAsync(type, Command.Encode(type, command), author, replyOf, cancellationToken);

    /// <summary>This is a method of its own so that a command without features allocates no closure.</summary>
    private Func<ValueTask<RpcResult<TReply>>> Deferred<TReply>(
        MessageType type,
        ReadOnlyMemory<byte> command,
        CommandAuthor author,
        Func<ApplyResult?, TReply> replyOf
    ) => () => ProposeAsync(type, command, author, replyOf, CancellationToken.None);

    private static EmptyReply ToEmptyReply(ApplyResult? result) =>
        result is CommandResult.Applied ? Nothing : throw Unexpected(result);

    private static bool WasConditionMet(ApplyResult? result) =>
        result switch
        {
            CommandResult.Applied => true,
            CommandResult.ConditionFailed => false,
            _ => throw Unexpected(result),
        };

    private static InvariantException Unexpected(ApplyResult? result) =>
        new($"A command returned {result?.GetType().Name ?? "nothing"}, which its proposer does not expect.");

    private async ValueTask<RpcResult<TReply>> ProposeAsync<TReply>(
        MessageType type,
        ReadOnlyMemory<byte> command,
        CommandAuthor author,
        Func<ApplyResult?, TReply> replyOf,
        CancellationToken cancellationToken
    )
    {
        // Skip the check for KV writes, which are the most frequent commands and have no free-form field, and for
        // peering commands, which are not msgpack.
        var mayBeDeep =
            type is not (MessageType.Kvs or (>= MessageType.PeeringWrite and <= MessageType.PeeringSecretsWrite));
        if (mayBeDeep && StoredValues.Validate(command.Span[1..]) is { } fault)
        {
            return RpcError.Invalid(fault);
        }

        if (quota.Reserve(command.Span, author) is not { } reservation)
        {
            return quota.Rejection;
        }

        try
        {
            // Once Raft has accepted a large write, keep its quota reservation until it is applied, even if the client
            // disconnects.
            var outcome = reservation.IsMeasured
                ? await AppendWholeAsync(author.AddTo(command), cancellationToken)
                : await AppendAsync(author.AddTo(command), cancellationToken);
            return ToResult(outcome, replyOf);
        }
        finally
        {
            quota.Release(reservation);
        }
    }

    private ValueTask<ProposeOutcome> AppendAsync(ReadOnlyMemory<byte> command, CancellationToken cancellationToken) =>
        command.Length <= CommandChunks.BytesMax
            ? raft.ProposeAsync(command, LogEntryType.Command, cancellationToken)
            : AppendWholeAsync(command, cancellationToken);

    private static RpcResult<TReply> ToResult<TReply>(ProposeOutcome outcome, Func<ApplyResult?, TReply> replyOf) =>
        outcome.Status switch
        {
            ProposeStatus.Applied when outcome.Response is CommandResult.Rejected rejected => RpcError.FromRejection(
                rejected.Text
            ),
            ProposeStatus.Applied => replyOf(outcome.Response),
            ProposeStatus.NotLeader or ProposeStatus.Busy => RpcError.NoLeader,
            ProposeStatus.Backlogged => new RpcError(
                RpcErrorCode.Unavailable,
                "The leader rejected the write, because too many writes wait for the Raft log. Retry later, and check the disks of the servers"
            ),
            ProposeStatus.LeadershipLost => Interrupted(WellKnownErrors.LeadershipLost),
            ProposeStatus.Stopped => RpcError.RaftStopped,
            ProposeStatus.TooLarge => RpcError.Invalid("The command is too large for the log"),
            _ => throw new InvariantException($"Unknown outcome {outcome.Status}."),
        };

    /// <summary>
    /// Appends a command, and splits a large one into chunks as Consul does. A single entry of many megabytes would
    /// delay heartbeats and other writes. Cancellation works only until Raft has accepted the command, because the
    /// chunks of an incomplete command would stay in every server's state.
    /// </summary>
    private async ValueTask<ProposeOutcome> AppendWholeAsync(
        ReadOnlyMemory<byte> command,
        CancellationToken cancellationToken
    )
    {
        var outcomes = await raft.ProposeAllAsync(
            command.Length <= CommandChunks.BytesMax
                ? [(command, default)]
                : CommandChunks.Split(command, Interlocked.Increment(ref _lastChunked)),
            cancellationToken
        );
        foreach (var outcome in outcomes)
        {
            if (!outcome.IsApplied || outcome.Response is not CommandResult.PartStored)
            {
                return outcome;
            }
        }

        // The chunks were appended in different terms, and were discarded.
        return new ProposeOutcome(ProposeStatus.LeadershipLost, default, null);
    }

    private static RpcError Interrupted(string text) => new(RpcErrorCode.Interrupted, text);
}
