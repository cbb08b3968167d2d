using Microsoft.Extensions.Logging;
using Praetor.Consensus;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Model.Versions;
using Praetor.Server.ConfigEntries;
using Praetor.State;

namespace Praetor.Server.Versions;

/// <summary>
/// The leader's operations that can lower the cluster version: the admission of an older server, an operator's hold,
/// and a restore. Each runs while the <see cref="VersionGate"/> is closed.
/// </summary>
internal sealed partial class VersionChanges(
    StateStore store,
    VersionGate gate,
    VersionLimits limits,
    ConfigEntryWrites entryWrites,
    TimeProvider time,
    ILogger<VersionChanges> logger
)
{
    // Limits the log rate, because the leader retries a server's admission every few seconds.
    private readonly TokenBucket _conflictLogs = new(perSecond: 1.0 / 60, burst: 1, time);

    /// <summary>Says why a server is too old for the stored records. Returns null if it can store them all.</summary>
    public string? ValidatePeer(ServerMember server, bool namesRecords)
    {
        var cause =
            server.Version is { Major: 1, Minor: < 9 } && limits.Stored != default
                ? "Consul before 1.9 cannot load the cluster's system metadata"
                : VersionObstacles.Describe(store.View(), server.Level, namesRecords);
        return cause is null
            ? null
            : $"The server {GoQuote.Quote(server.Name)} is too old to be a Raft peer, because {cause}";
    }

    /// <summary>
    /// Whether a server can store all records. If not, the reason is logged. Call it before <see cref="TryAdmitAsync"/>,
    /// so that a server that cannot join does not close the gate at every attempt.
    /// </summary>
    public bool CanAdmit(ServerMember server)
    {
        var conflict = server.Level < FeatureLevel.Latest ? ValidatePeer(server, namesRecords: true) : null;
        if (conflict is not null && _conflictLogs.TryTake())
        {
            LogConflict(logger, conflict);
        }

        return conflict is null;
    }

    /// <summary>Lowers the version for a server if necessary, and then adds the server.</summary>
    /// <param name="add">Changes the Raft configuration. The version cannot rise until it returns.</param>
    /// <returns>Whether the server was added.</returns>
    public async ValueTask<bool> TryAdmitAsync(
        ServerMember server,
        Func<ValueTask<bool>> add,
        CancellationToken cancellationToken
    )
    {
        if (server.Level >= FeatureLevel.Latest)
        {
            return await add();
        }

        var error = await CloseAsync(
            async term =>
                await LowerAsync(server.Level, limits.Stored.IsHeld, namesRecords: false, term)
                ?? (gate.LeadsIn(term) && await add() ? null : RpcError.NoLeader),
            cancellationToken
        );
        return error is null;
    }

    /// <summary>
    /// Lowers the version if a server that is already a peer does not support it. For example, Consul has restored a
    /// snapshot with a version record, and is now being migrated.
    /// </summary>
    public async ValueTask AdaptToAsync(ServerMember peer, CancellationToken cancellationToken)
    {
        if (peer.Level < limits.Stored.Level && CanAdmit(peer))
        {
            await TryAdmitAsync(peer, static () => ValueTask.FromResult(true), cancellationToken);
        }
    }

    public ValueTask<RpcError?> HoldAsync(FeatureLevel level, bool namesRecords, CancellationToken cancellationToken) =>
        CloseAsync(
            async term =>
                limits.Stored.Level is var current && (level.Version < 0 || level > current)
                    ? RpcError.Invalid(
                        $"The version to hold must be between 0 and the current cluster version, which is {current}"
                    )
                    : await LowerAsync(level, isHeld: true, namesRecords, term),
            cancellationToken
        );

    public async ValueTask<RpcError?> ReleaseAsync(CancellationToken cancellationToken)
    {
        var error = await gate.CloseAsync(
            async term => limits.Stored.IsHeld ? await gate.StoreAsync(limits.Stored.Level, isHeld: false, term) : null,
            cancellationToken
        );
        await gate.RaiseAsync(cancellationToken);
        return error;
    }

    /// <summary>Runs a restore, unless a peer or a hold does not allow the snapshot's version.</summary>
    /// <param name="snapshot">The version that the snapshot stores, and the version that its records use.</param>
    public ValueTask<RpcError?> RestoreAsync(
        (FeatureLevel Stored, FeatureLevel Used) snapshot,
        Func<ValueTask<RpcError?>> restore,
        CancellationToken cancellationToken
    ) =>
        CloseAsync(
            async _ =>
            {
                // A hold replaces the snapshot's version, but this server cannot find the features of an unknown version.
                var needed =
                    limits.Stored.IsHeld && snapshot.Stored <= FeatureLevel.Latest
                        ? snapshot.Used
                        : FeatureLevel.Max(snapshot.Stored, snapshot.Used);
                List<VersionLimit> exceeded = [.. limits.ListClusterLimits().Where(it => it.Level < needed)];
                if (exceeded.Count > 0)
                {
                    return RpcError.Invalid(
                        $"The snapshot was not restored. It {VersionLimit.ExplainNeed(needed, exceeded)}"
                    );
                }

                return await restore();
            },
            cancellationToken
        );

    /// <summary>
    /// Closes the gate, and also pauses all writes of config entries. Two service splitters can crash Consul in
    /// combination, although neither uses a gated feature.
    /// </summary>
    private ValueTask<RpcError?> CloseAsync(
        Func<Term, ValueTask<RpcError?>> change,
        CancellationToken cancellationToken
    ) => entryWrites.WriteLock.RunAsync(() => gate.CloseAsync(change, cancellationToken), cancellationToken);

    /// <summary>
    /// Lowers the version unless stored records prevent that. It checks the records even if the stored version is low,
    /// because a Consul leader stores features without raising the version.
    /// </summary>
    private async ValueTask<RpcError?> LowerAsync(FeatureLevel level, bool isHeld, bool namesRecords, Term term)
    {
        if (VersionObstacles.Describe(store.View(), level, namesRecords) is { } obstacles)
        {
            return RpcError.Invalid(
                $"The version was not lowered, because {obstacles}. Change or delete these records"
            );
        }

        var stored = limits.Stored;
        return level < stored.Level || isHeld != stored.IsHeld ? await gate.StoreAsync(level, isHeld, term) : null;
    }

    [LoggerMessage(
        LogLevel.Error,
        "{Conflict}. Upgrade or migrate that server, or change the records that `praetor operator downgrade-check -consul=RELEASE` lists"
    )]
    private static partial void LogConflict(ILogger logger, string conflict);
}
