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

namespace Praetor.Server.Commands;

/// <summary>Proposes commands to Raft and returns the result of applying them.</summary>
/// <remarks>Each method whose command can carry a <see cref="CommandAuthor"/> requires one.</remarks>
internal sealed class Proposals(RaftNode raft, StateQuota quota, VersionGate gate)
{
    private static readonly EmptyReply Nothing = new();

    // Numbers the commands that need several entries. Parts from another term are discarded, and a process leads in a
    // term only once, so a counter that restarts with each process gives no number twice.
    private ulong _lastChunked;

    /// <summary>
    /// False in a new leader until it has applied what its predecessors committed: it does not know their lock delays
    /// before.
    /// </summary>
    public bool KnowsLockDelays => HasNewestState;

    /// <summary>Whether this server leads and has applied what its predecessors committed.</summary>
    public bool HasNewestState => raft.ServesNewest;

    /// <summary>Proposes a command that has no condition, and waits until it is applied here.</summary>
    public ValueTask<RpcResult<EmptyReply>> ProposeAsync<TCommand>(
        MessageType type,
        TCommand command,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
        where TCommand : IWireRecord<TCommand> =>
        ProposeRecordAsync(type, command, author, NothingOf, cancellationToken);

    /// <summary>Proposes a command regardless of the state's quota. For what gossip reports about members.</summary>
    public async ValueTask<RpcResult<EmptyReply>> ProposeWithoutQuotaAsync<TCommand>(
        MessageType type,
        TCommand command,
        CancellationToken cancellationToken
    )
        where TCommand : IWireRecord<TCommand> =>
        ResultOf(await AppendAsync(Command.Encode(type, command), cancellationToken), NothingOf);

    /// <summary>Proposes a command that is a list of records.</summary>
    public ValueTask<RpcResult<EmptyReply>> ProposeListAsync<TRecord>(
        MessageType type,
        IReadOnlyList<TRecord> records,
        CancellationToken cancellationToken
    )
        where TRecord : IWireRecord<TRecord> =>
        ProposeAsync(type, Command.EncodeList(type, records), CommandAuthor.None, NothingOf, cancellationToken);

    /// <summary>
    /// Proposes a command of peerings, which is a protobuf message. One that has nothing to change is no error.
    /// </summary>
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

    /// <summary>Proposes a command that may have a condition. Answers false if the condition did not hold.</summary>
    public ValueTask<RpcResult<bool>> ProposeConditionalAsync<TCommand>(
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
            static result =>
                result switch
                {
                    CommandResult.Applied => true,
                    CommandResult.ConditionFailed => false,
                    _ => throw Unexpected(result),
                },
            cancellationToken
        );

    /// <summary>
    /// Proposes a transaction. One that is rolled back is no error: its response lists the operations that failed.
    /// </summary>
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

    /// <summary>Proposes an entry at which every server hashes its state, and answers its index.</summary>
    public ValueTask<RpcResult<ulong>> ProposeCheckpointAsync(CancellationToken cancellationToken) =>
        ProposeAsync(
            MessageType.RaftLogVerifierCheckpoint,
            Command.Encode(MessageType.RaftLogVerifierCheckpoint, new EmptyRequest()),
            CommandAuthor.None,
            static result => result is CommandResult.Checkpoint at ? at.Index : throw Unexpected(result),
            cancellationToken
        );

    /// <summary>
    /// Proposes a command of the certificate authority that answers a number which no certificate has had.
    /// </summary>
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

    /// <summary>Proposes the addresses that an operator gives a service.</summary>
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
    public static RpcError? ErrorOf(ProposeOutcome outcome) => ResultOf(outcome, NothingOf).Error;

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

    private static EmptyReply NothingOf(ApplyResult? result) =>
        result is CommandResult.Applied ? Nothing : throw Unexpected(result);

    private static InvariantException Unexpected(ApplyResult? result) =>
        new($"A command was answered with {result?.GetType().Name ?? "nothing"}, which its proposer does not expect.");

    private async ValueTask<RpcResult<TReply>> ProposeAsync<TReply>(
        MessageType type,
        ReadOnlyMemory<byte> command,
        CommandAuthor author,
        Func<ApplyResult?, TReply> replyOf,
        CancellationToken cancellationToken
    )
    {
        // The write of a key has no free-form field, and is the most frequent command. Those of peerings are no
        // msgpack.
        var mayBeDeep =
            type is not (MessageType.Kvs or (>= MessageType.PeeringWrite and <= MessageType.PeeringSecretsWrite));
        if (mayBeDeep && StoredValues.FaultOf(command.Span[1..]) is { } fault)
        {
            return RpcError.Invalid(fault);
        }

        if (quota.Reserve(command.Span, author) is not { } reservation)
        {
            return quota.Rejection;
        }

        try
        {
            // Once Raft has a large write, the write keeps its reservation until it is applied, even without a client.
            var outcome = reservation.IsMeasured
                ? await AppendWholeAsync(author.AddTo(command), cancellationToken)
                : await AppendAsync(author.AddTo(command), cancellationToken);
            return ResultOf(outcome, replyOf);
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

    private static RpcResult<TReply> ResultOf<TReply>(ProposeOutcome outcome, Func<ApplyResult?, TReply> replyOf) =>
        outcome.Status switch
        {
            ProposeStatus.Applied when outcome.Response is CommandResult.Refused refused => RpcError.FromRejection(
                refused.Text
            ),
            ProposeStatus.Applied => replyOf(outcome.Response),
            ProposeStatus.NotLeader or ProposeStatus.Busy => RpcError.NoLeader,
            ProposeStatus.Backlogged => new RpcError(
                RpcErrorCode.Unavailable,
                "The leader rejected the write, because too many writes wait for the Raft log. Retry later, and check the disks of the servers"
            ),
            ProposeStatus.LeadershipLost => Interrupted(WellKnownErrors.LeadershipLost),
            ProposeStatus.Stopped => Interrupted("raft is already shutdown"),
            ProposeStatus.TooLarge => RpcError.Invalid("The command is too large for the log"),
            _ => throw new InvariantException($"Unknown outcome {outcome.Status}."),
        };

    /// <summary>
    /// Can be cancelled only until Raft has accepted the command: parts of a command that is never complete would stay
    /// in the state of every server. A command that is too large for one entry is split as in Consul, because an entry
    /// of many megabytes would hold up heartbeats and the writes of others.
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

        // The parts came into different terms and were discarded.
        return new ProposeOutcome(ProposeStatus.LeadershipLost, default, null);
    }

    private static RpcError Interrupted(string text) => new(RpcErrorCode.Interrupted, text);
}
