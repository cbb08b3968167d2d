using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Model.Operations;
using Praetor.Server.Sessions;
using Praetor.Server.Snapshots;
using Praetor.Server.Verification;
using Praetor.State;
using Praetor.State.Snapshots;

namespace Praetor.Server.Commands;

/// <summary>
/// A state on which a conversion tries Consul's snapshot and log. It throws if the server could not apply them, or if
/// the server would reject writes because of its quota.
/// </summary>
internal sealed class ScratchState : IStateMachine
{
    private readonly ServerStateMachine _machine;
    private readonly long _bytesMax;

    /// <param name="quotaBytes">The state quota, or 0 if it is disabled.</param>
    /// <param name="metrics">Metrics that are not reported.</param>
    /// <param name="time">The clock for lock delays.</param>
    public ScratchState(long quotaBytes, CommandMetrics metrics, TimeProvider time)
    {
        _bytesMax = quotaBytes > 0 ? quotaBytes : long.MaxValue;
        _machine = new ServerStateMachine(
            Store,
            new LockDelays(time),
            new InvalidationLog(time, NullLogger<InvalidationLog>.Instance),
            new StateHashes(),
            metrics,
            NullLogger<ServerStateMachine>.Instance
        )
        {
            Inspect = RejectEnterprise,
        };
    }

    public StateStore Store { get; } = new();

    public void Restore(Stream state, LogIndex index)
    {
        RequireRoom(StateArchive.Restore(Store, state, _bytesMax));
        _machine.AdoptVersion(Store.View().ClusterVersion, index);
    }

    public ApplyResult? Apply(LogEntry entry) => _machine.Apply(entry);

    public void BatchApplied(LogIndex applied)
    {
        _machine.BatchApplied(applied);
        RequireRoom(Store.Bytes <= _bytesMax);
    }

    public ISnapshotSource Snapshot() => _machine.Snapshot();

    private static void RejectEnterprise(ReadOnlySpan<byte> command)
    {
        var type = (byte)(command[0] & ~Command.IgnoreUnknownFlag);
        if (EnterpriseRecords.HasType(type) || EnterpriseRecords.HasOtherTenant((MessageType)type, command[1..]))
        {
            throw new InvalidDataException(
                $"the log has a command of Consul Enterprise (type {type}). Copy the data through the HTTP API instead"
            );
        }
    }

    private void RequireRoom(bool hasRoom)
    {
        if (!hasRoom)
        {
            throw new InvalidDataException(
                $"the state exceeds this server's quota of {_bytesMax >> 20} MiB. "
                    + "Give the server more memory, or raise limits.state_max_size_mb"
            );
        }
    }
}
