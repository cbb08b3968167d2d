using Microsoft.Extensions.Logging;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Foundation;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Wire;
using Praetor.Model.Journal;
using Praetor.Model.Operations;
using Praetor.Model.Versions;
using Praetor.Server.ChangeStreams;
using Praetor.Server.Journal;
using Praetor.Server.Sessions;
using Praetor.Server.Snapshots;
using Praetor.Server.Verification;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>
/// Applies each log entry to the state store as one atomic transaction. The result depends only on the state and the
/// entry. Only the apply loop calls this class.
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
    private readonly StateCommands _commands = new(metrics);
    private LogIndex _applied;
    private ulong _replayFloor;

    /// <inheritdoc cref="ServerSettings.ClusterVersionMax"/>
    public int ClusterVersionMax { get; init; } = ClusterVersions.Latest;

    /// <summary>Keeps the history of the change stream.</summary>
    public ChangeStreamHistory? ChangeStreamHistory { get; init; }

    /// <summary>Keeps the lock delays across a restart from a snapshot.</summary>
    public LockDelayFile? LockDelayFile { get; init; }

    /// <summary>Sees each whole command before it is applied. Only <see cref="ScratchState"/> sets this.</summary>
    public Action<ReadOnlySpan<byte>>? Inspect { get; init; }

    /// <summary>
    /// The index at which the cluster version was last lowered. Earlier entries may use features of a higher version.
    /// </summary>
    public LogIndex ReplayFloor => new(Volatile.Read(ref _replayFloor));

    /// <summary>
    /// The prefix of the extensions in a checkpoint of Consul's log verifier. A range and its checksum follow. The
    /// extensions of a chunk never have this prefix.
    /// </summary>
    private static ReadOnlySpan<byte> VerifierMark => [0x03, 0xa5, 0x92, 0x03, 0xd6, 0xf9, 0xd1, 0xaf];

    ApplyResult IStateMachine.Apply(LogEntry entry) => Apply(entry);

    public CommandResult Apply(LogEntry entry)
    {
        if (entry.Extensions.Span.StartsWith(VerifierMark))
        {
            // A checkpoint of the log verifier changes no state, and needs no state hash.
            return CommandResult.Done;
        }

        ChangeStreamHistory?.AppendedAt = entry.AppendedAt;
        var response = ApplyOrRollBack(entry);
        if (response.IsRejected && !entry.Extensions.IsEmpty)
        {
            // The rollback has restored the earlier chunks of the rejected command, so remove them again.
            using var transaction = store.Begin(entry.Index.Value);
            CommandChunks.Remove(transaction, entry.Extensions.Span);
            transaction.Commit();
        }

        return response;
    }

    public void BatchApplied(LogIndex applied)
    {
        journal?.Publish(applied.Value);
        store.Publish();
        ChangeStreamHistory?.Advance(applied.Value);
        _applied = applied;
    }

    public ISnapshotSource Snapshot() =>
        new StateSnapshotSource(
            store.View(),
            _applied.Value,
            metrics,
            journal?.Capture(_applied.Value),
            LockDelayFile?.Capture()
        );

    public void Restore(Stream state, LogIndex index)
    {
        store.ReplacedAt = index.Value;
        StateArchive.Restore(store, state);
        AdoptVersion(store.View().ClusterVersion, index);
        journal?.Restore(store.View(), index.Value);
        LockDelayFile?.Load();
    }

    /// <exception cref="StorageException">This executable is too old for the state. The process then exits.</exception>
    public void AdoptVersion(VersionRecord stored, LogIndex applied)
    {
        if (stored.Version > ClusterVersionMax)
        {
            throw new StorageException(
                $"The Raft data has cluster version {stored.Version}, but this executable supports only version {ClusterVersionMax}. "
                    + $"Start the newer executable again. To roll back, first run `praetor operator cluster-version -hold={ClusterVersionMax}`"
            );
        }

        Volatile.Write(ref _replayFloor, Math.Min(stored.LoweredAt, applied.Value));
    }

    private CommandResult ApplyOrRollBack(LogEntry entry)
    {
        using var transaction = store.Begin(entry.Index.Value);
        var response = Apply(transaction, entry);
        if (response is CommandResult.Checkpoint)
        {
            // Hashing requires a published state.
            transaction.Commit();
            hashes.Take(transaction.Index, store.View());
            return response;
        }

        if (!response.IsRejected)
        {
            transaction.Stage();
            UpdateLockDelays(transaction, entry.AppendedAt);
            foreach (var (session, reason) in transaction.Invalidations)
            {
                invalidations.Invalidated(session, reason);
            }
        }

        return response;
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

    /// <summary>Applies a command or stores a chunk. A chunked command is applied with its last chunk.</summary>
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
        Inspect?.Invoke(command);
        var type = (MessageType)(command[0] & ~Command.IgnoreUnknownFlag);
        using (metrics.Begin(type))
        {
            var response = _commands.Apply(transaction, command) ?? Unknown(command[0]);
            if (command[0] == (byte)MessageType.SystemMetadata)
            {
                AdoptVersion(transaction.View.ClusterVersion, entry.Index);
            }

            if (type == MessageType.Journal && JournalCore.IsPurge(WireRecords.Decode<JournalEvent>(command[1..])))
            {
                ChangeStreamHistory?.PurgeKeys();
            }

            if (!response.IsRejected)
            {
                journal?.Record(transaction, entry, command);
            }

            return response;
        }
    }

    /// <summary>
    /// Skips an unknown command type only if the entry is marked as safe to skip. Another server knows the type, so the
    /// states would otherwise diverge.
    /// </summary>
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

    [LoggerMessage(
        LogLevel.Warning,
        "Skipped a log entry of the unknown type {Type}, which is marked as safe to skip; upgrade this server"
    )]
    private static partial void LogSkipped(ILogger logger, int type);
}
