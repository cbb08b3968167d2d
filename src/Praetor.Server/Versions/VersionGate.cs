using Microsoft.Extensions.Logging;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Foundation.Loops;
using Praetor.Model.Acl;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Versions;
using Praetor.Server.Commands;

namespace Praetor.Server.Versions;

/// <summary>
/// Keeps a command out of the Raft log unless the cluster version has the command's features. Thread-safe.
/// </summary>
/// <remarks>
/// The gate is a reader-writer lock. A write that uses a feature shares the lock from its check until it is applied. A
/// change of the version holds the lock alone, so it sees every earlier write in the state, and every later write sees
/// the new version. The state machine cannot make this check, because an older server would apply a rejected entry.
/// A restore also holds the lock alone.
/// </remarks>
internal sealed partial class VersionGate(
    RaftNode raft,
    VersionLimits limits,
    ServerSettings settings,
    ILogger<VersionGate> logger
)
{
    // As many entries as Raft sends to a follower before it waits for a reply. Further writes wait for a slot.
    private const int WritesMax = 1024;

    private readonly AsyncSlots _entrance = new(1);
    private readonly AsyncSlots _writes = new(WritesMax);

    /// <summary>Proposes a command that uses features, if the cluster version has them or can be raised.</summary>
    /// <param name="features">Null if the command uses no feature. The gate then only excludes a restore.</param>
    /// <param name="propose">Must wait for the outcome of the proposal, even if the client disconnects.</param>
    public async ValueTask<RpcResult<T>> PassAsync<T>(
        object command,
        UsedFeatures? features,
        Func<ValueTask<RpcResult<T>>> propose,
        CancellationToken cancellationToken
    )
    {
        if (features?.Level > limits.Stored.Level)
        {
            // The first write to a new cluster can arrive before the leader's first round.
            await RaiseAsync(cancellationToken);
        }

        await _entrance.AcquireAsync(cancellationToken);
        await _writes.AcquireAsync(CancellationToken.None);
        _entrance.Release();
        try
        {
            return features is not null && ValidateVersion(command, features) is { } rejection
                ? rejection
                : await propose();
        }
        finally
        {
            _writes.Release();
        }
    }

    /// <summary>Raises the version as far as the limits allow. After a failure, the next round tries again.</summary>
    public async ValueTask RaiseAsync(CancellationToken cancellationToken)
    {
        if (limits.Stored.Level is var stored && stored < FeatureLevel.Latest && stored < limits.Attainable)
        {
            await CloseAsync(
                async term =>
                    limits.Attainable is var level && level > limits.Stored.Level
                        ? await StoreAsync(level, isHeld: false, term)
                        : null,
                cancellationToken
            );
        }
    }

    /// <summary>Runs a change while no other change, and no write that uses a feature, is in progress.</summary>
    /// <param name="change">Gets the term in which this server leads. All earlier terms are applied.</param>
    public async ValueTask<RpcError?> CloseAsync(
        Func<Term, ValueTask<RpcError?>> change,
        CancellationToken cancellationToken
    )
    {
        await _entrance.AcquireAsync(cancellationToken);
        try
        {
            await DrainAsync();
            var term = raft.Term;
            return LeadsIn(term) ? await change(term) : RpcError.NoLeader;
        }
        finally
        {
            _entrance.Release();
        }
    }

    /// <summary>False if another leader may have changed the state or the peers since the term began.</summary>
    public bool LeadsIn(Term term) => raft.ServesNewest && raft.Term == term;

    /// <summary>Writes the version record, regardless of the quota. Call it only in <see cref="CloseAsync"/>.</summary>
    public async ValueTask<RpcError?> StoreAsync(FeatureLevel level, bool isHeld, Term term)
    {
        var before = limits.Stored;
        var command = Command.Encode(MessageType.SystemMetadata, before.ChangeTo(level, isHeld));
        if (!LeadsIn(term))
        {
            return RpcError.NoLeader;
        }

        var outcome = await raft.ProposeAsync(command, LogEntryType.Command, CancellationToken.None);
        if (outcome.IsApplied)
        {
            LogStored(logger, before.Level, level, isHeld);
        }

        return Proposals.ToError(outcome);
    }

    private RpcError? ValidateVersion(object command, UsedFeatures features)
    {
        if (!raft.ServesNewest)
        {
            return RpcError.NoLeader;
        }

        if (features.Level > limits.Stored.Level)
        {
            // If no limit explains the low version, the write that raises it has failed. NoLeader causes a retry.
            return features.RejectionBy(limits.ListLimitsForRaising()) ?? RpcError.NoLeader;
        }

        return features.RejectionBy(
            limits.ListClusterLimits().Concat(IsReplicated(command) ? limits.ListOtherDatacenterLimits() : [])
        );
    }

    /// <summary>Whether the command stores a client's write that secondary datacenters copy.</summary>
    private bool IsReplicated(object command) =>
        settings.IsPrimary
        && command switch
        {
            ConfigEntryRequest request => request.Op is ConfigEntryOp.Upsert or ConfigEntryOp.UpsertCas,
            AclTokenSetEntry entry => entry.Tokens?.Any(static it => !it.Local) == true,
            _ => command is IntentionRequest or AclRoleSetEntry,
        };

    private async ValueTask DrainAsync()
    {
        for (var slot = 0; slot < WritesMax; slot++)
        {
            await _writes.AcquireAsync(CancellationToken.None);
        }

        for (var slot = 0; slot < WritesMax; slot++)
        {
            _writes.Release();
        }
    }

    [LoggerMessage(LogLevel.Information, "Changed the cluster from {Before} to {Level}: held={IsHeld}")]
    private static partial void LogStored(ILogger logger, FeatureLevel before, FeatureLevel level, bool isHeld);
}
