using Microsoft.Extensions.Logging;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Foundation;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Kv;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Sessions;
using Praetor.Model.Transactions;
using Praetor.Server.Journal;
using Praetor.Server.Requests;
using Praetor.Server.Sessions;
using Praetor.Server.Snapshots;
using Praetor.Server.Verification;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>
/// Applies the log to the state. Each entry is one transaction: all of it is published or nothing. Called by the apply loop
/// only; a function of the state and the entry alone.
/// </summary>
internal sealed partial class ServerStateMachine(
    StateStore store,
    LockDelays lockDelays,
    InvalidationLog invalidations,
    StateHashes hashes,
    CommandMetrics metrics,
    ILogger<ServerStateMachine> logger,
    JournalRecorder? journal = null
) : IStateMachine
{
    private LogIndex _applied;

    /// <summary>How the extensions of a checkpoint of Consul's log verifier begin; a range and its checksum follow. No chunk begins so.</summary>
    private static ReadOnlySpan<byte> VerifierMark => [0x03, 0xa5, 0x92, 0x03, 0xd6, 0xf9, 0xd1, 0xaf];

    ApplyResult IStateMachine.Apply(LogEntry entry)
    {
        var began = metrics.Time.GetTimestamp();
        var answer = Apply(entry);
        return metrics.Time.GetElapsedTime(began) is var took && took > WritePace.CheapMax
            ? new CommandResult.Costly(answer, took)
            : answer;
    }

    public CommandResult Apply(LogEntry entry)
    {
        if (entry.Extensions.Span.StartsWith(VerifierMark))
        {
            // It changes no state, and no operator asks for a hash at its index.
            return CommandResult.Done;
        }

        var answer = ApplyOrRollBack(entry);
        if (answer.IsRefused && !entry.Extensions.IsEmpty)
        {
            // The rollback has brought back the earlier parts of the refused command.
            using var transaction = store.Begin(entry.Index.Value);
            CommandChunks.Remove(transaction, entry.Extensions.Span);
            transaction.Commit();
        }

        return answer;
    }

    public void BatchApplied(LogIndex applied)
    {
        journal?.Publish(applied.Value);
        store.Publish();
        _applied = applied;
    }

    public ISnapshotSource Snapshot() =>
        new StateSnapshotSource(store.View(), _applied.Value, metrics, journal?.Capture(_applied.Value));

    public void Restore(Stream state, LogIndex index)
    {
        store.ReplacedAt = index.Value;
        StateArchive.Restore(store, state);
        journal?.Restore(store.View(), index.Value);
    }

    private CommandResult ApplyOrRollBack(LogEntry entry)
    {
        using var transaction = store.Begin(entry.Index.Value);
        var answer = Apply(transaction, entry);
        if (answer is CommandResult.Checkpoint)
        {
            // Hashing takes a published state.
            transaction.Commit();
            hashes.Take(transaction.Index, store.View());
            return answer;
        }

        if (!answer.IsRefused)
        {
            transaction.Stage();
            UpdateLockDelays(transaction, entry.AppendedAt);
            foreach (var (session, reason) in transaction.Invalidations)
            {
                invalidations.Invalidated(session, reason);
            }
        }

        return answer;
    }

    private void UpdateLockDelays(StateTransaction transaction, GoTime appendedAt)
    {
        DateTimeOffset? AppendedAt() => appendedAt.IsZero ? null : appendedAt.ToDateTimeOffset();
        foreach (var key in transaction.LockedKeys)
        {
            lockDelays.Locked(key, AppendedAt());
        }

        foreach (var (key, delay) in transaction.LockDelays)
        {
            lockDelays.Arm(key, delay.ToTimeSpan(), AppendedAt());
        }
    }

    /// <summary>An entry is a command, or a part of one, which is applied when its last part is there.</summary>
    private CommandResult Apply(StateTransaction transaction, LogEntry entry)
    {
        var command = entry.Data.Span;
        if (!entry.Extensions.IsEmpty)
        {
            command = CommandChunks.Join(transaction, command, entry.Extensions.Span, entry.Term.Value);
            if (command.IsEmpty)
            {
                return CommandResult.Incomplete;
            }
        }

        Invariant.Check(command.Length > 0, "A command has a type.");
        using (metrics.Begin((MessageType)(command[0] & ~Command.IgnoreUnknownFlag)))
        {
            var answer = Apply(transaction, command[0], command[1..]);
            if (!answer.IsRefused)
            {
                journal?.Record(transaction, entry, command);
            }

            return answer;
        }
    }

    private CommandResult Apply(StateTransaction transaction, byte flaggedType, ReadOnlySpan<byte> record)
    {
        var type = (MessageType)(flaggedType & ~Command.IgnoreUnknownFlag);
        switch (type)
        {
            case MessageType.Register:
                return DoneUnlessRefused(transaction.EnsureRegistration(Read<RegisterRequest>(record)));
            case MessageType.Deregister:
                transaction.Deregister(Read<DeregisterRequest>(record));
                return CommandResult.Done;
            case MessageType.Kvs:
                return Kvs(transaction, Read<KvsRequest>(record));
            case MessageType.Session:
                return Session(transaction, Read<SessionRequest>(record));
            case MessageType.Tombstone:
                return Tombstones(transaction, Read<TombstoneRequest>(record));
            case MessageType.CoordinateBatchUpdate:
                return Coordinates(transaction, record);
            case MessageType.Txn:
                return new CommandResult.Transaction(transaction.Txn(Read<TxnRequest>(record).Ops ?? []));
            case MessageType.Autopilot:
                return Autopilot(transaction, Read<AutopilotSetConfigRequest>(record));
            case MessageType.SystemMetadata:
                return SystemMetadata(transaction, Read<SystemMetadataRequest>(record));
            case MessageType.PreparedQuery:
                return PreparedQuery(transaction, Read<PreparedQueryRequest>(record));
            case MessageType.AclBootstrap
            or (>= MessageType.AclTokenSet and <= MessageType.AclPolicyDelete)
            or (>= MessageType.AclRoleSet and <= MessageType.AclAuthMethodDelete):
                return DoneUnlessRefused(AclCommands.Apply(transaction, type, record));
            case MessageType.Intention:
                return Intention(transaction, Read<IntentionRequest>(record));
            case MessageType.ConnectCA:
                return CertificateAuthority(transaction, Read<CARequest>(record));
            case MessageType.ConnectCALeaf:
                // Consul's leader asks for the index of an entry as a number that no certificate had before.
                return new CommandResult.Serial(transaction.Index);
            case MessageType.ConfigEntry:
                return ConfigEntry(transaction, Read<ConfigEntryRequest>(record));
            case MessageType.FederationState:
                return FederationState(transaction, Read<FederationStateRequest>(record));
            case >= MessageType.PeeringWrite and <= MessageType.PeeringSecretsWrite:
                return DoneUnlessRefused(PeeringCommands.Apply(transaction, type, record));
            case MessageType.ResourceOperation when ResourceCommands.Apply(transaction, record) is { } outcome:
                return CommandResult.Of(outcome);
            case MessageType.UpdateVirtualIP:
                return ManualVirtualIPs(transaction, Read<ServiceVirtualIP>(record));
            case MessageType.RaftLogVerifierCheckpoint:
                return new CommandResult.Checkpoint(transaction.Index);
            case MessageType.Journal:
                return CommandResult.Done;
            case MessageType.LegacyAcl:
                return new CommandResult.Refused("legacy ACL command has been removed with the legacy ACL system");
            default:
                return Unknown(flaggedType);
        }
    }

    /// <summary>Another server of the group knows the type: skipping it would make the states diverge, unless the entry is marked as safe to skip.</summary>
    private CommandResult Unknown(byte flaggedType)
    {
        var type = flaggedType & ~Command.IgnoreUnknownFlag;
        Invariant.Check(
            (flaggedType & Command.IgnoreUnknownFlag) != 0,
            $"A log entry has type {type} ({UnknownTypeReason(type)}), which this server cannot apply."
        );
        LogSkipped(logger, type);
        return CommandResult.Done;
    }

    private static string UnknownTypeReason(int type) =>
        type switch
        {
            (int)MessageType.Area or >= 64 => "written by Consul Enterprise",
            (int)MessageType.ResourceOperation =>
                "an operation of Consul's resource API in an unknown form; keep Consul on this server, and report the version of the leader",
            _ => "written by a newer server; upgrade this one",
        };

    private static T Read<T>(ReadOnlySpan<byte> record)
        where T : IWireRecord<T> => WireRecords.Decode<T>(record);

    /// <summary>For a command whose proposer is told only of a refusal.</summary>
    private static CommandResult DoneUnlessRefused(WriteOutcome outcome) =>
        outcome.IsRefused ? new CommandResult.Refused(outcome.Refusal) : CommandResult.Done;

    private CommandResult Kvs(StateTransaction transaction, KvsRequest request)
    {
        metrics.Operation(request.Op);
        return CommandResult.Of(KvCommands.Apply(transaction, request));
    }

    private CommandResult Tombstones(StateTransaction transaction, TombstoneRequest request)
    {
        metrics.Operation(request.Op);
        transaction.ReapTombstones(request.ReapIndex);
        return CommandResult.Done;
    }

    private CommandResult ConfigEntry(StateTransaction transaction, ConfigEntryRequest request)
    {
        metrics.Operation(request.Op);
        return CommandResult.Of(MeshCommands.ApplyConfigEntry(transaction, request));
    }

    private CommandResult PreparedQuery(StateTransaction transaction, PreparedQueryRequest request)
    {
        metrics.Operation(request.Op);
        switch (request.Op)
        {
            case PreparedQueryOp.Create or PreparedQueryOp.Update:
                return DoneUnlessRefused(transaction.SetPreparedQuery(request.Query));
            case PreparedQueryOp.Delete:
                transaction.DeletePreparedQuery(request.Query.ID);
                return CommandResult.Done;
            default:
                return new CommandResult.Refused($"Invalid PreparedQuery operation: {request.Op}");
        }
    }

    private CommandResult Intention(StateTransaction transaction, IntentionRequest request)
    {
        metrics.Operation(request.Op);
        return DoneUnlessRefused(MeshCommands.ApplyIntention(transaction, request));
    }

    private CommandResult CertificateAuthority(StateTransaction transaction, CARequest request)
    {
        metrics.Operation(request.Op);
        return MeshCommands.ApplyCertificateAuthority(transaction, request);
    }

    private CommandResult FederationState(StateTransaction transaction, FederationStateRequest request)
    {
        metrics.Operation(request.Op);
        var state = request.State ?? StoredRecord<FederationState>.Empty;
        switch (request.Op)
        {
            case FederationStateRequest.Upsert:
                transaction.SetFederationState(state);
                return CommandResult.Done;
            case FederationStateRequest.Delete:
                transaction.DeleteFederationState(state.Value.Datacenter);
                return CommandResult.Done;
            default:
                return new CommandResult.Refused($"invalid federation state operation type: {request.Op}");
        }
    }

    /// <summary>Answers which services lost an address; nothing if the service has no virtual address.</summary>
    private static CommandResult ManualVirtualIPs(StateTransaction transaction, ServiceVirtualIP request) =>
        transaction.AssignManualVirtualIPs(request.Service, request.ManualIPs) is { } losers
            ? new CommandResult.AddressesTaken(losers)
            : CommandResult.Done;

    private CommandResult Session(StateTransaction transaction, SessionRequest request)
    {
        metrics.Operation(request.Op);
        if (request.Op == SessionOp.Create)
        {
            return DoneUnlessRefused(transaction.SessionCreate(request.Session));
        }

        transaction.SessionDestroy(request.Session.ID);
        return CommandResult.Done;
    }

    private static CommandResult Coordinates(StateTransaction transaction, ReadOnlySpan<byte> record)
    {
        var reader = new MsgPackReader(record);
        transaction.UpdateCoordinates(
            MsgPackCollections.ReadList(ref reader, Model.Coordinates.Coordinate.ReadMsgPack) ?? []
        );
        return CommandResult.Done;
    }

    private static CommandResult Autopilot(StateTransaction transaction, AutopilotSetConfigRequest request)
    {
        if (request.CompareAndSet)
        {
            return CommandResult.Of(
                transaction.SetAutopilotConfigIfUnchanged(request.Config, request.Config.ModifyIndex)
            );
        }

        transaction.SetAutopilotConfig(request.Config);
        return CommandResult.Done;
    }

    private static CommandResult SystemMetadata(StateTransaction transaction, SystemMetadataRequest request)
    {
        if (request.Entry is not { } entry)
        {
            return CommandResult.Done;
        }

        if (request.Op == "delete")
        {
            transaction.DeleteSystemMetadata(entry.Key);
        }
        else
        {
            transaction.SetSystemMetadata(entry);
        }

        return CommandResult.Done;
    }

    [LoggerMessage(
        EventId = 5001,
        Level = LogLevel.Warning,
        Message = "Skipped a log entry of the unknown type {Type}, which is marked as safe to skip; upgrade this server"
    )]
    private static partial void LogSkipped(ILogger logger, int type);
}
