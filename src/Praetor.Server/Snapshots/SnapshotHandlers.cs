using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Snapshots;
using Praetor.Foundation.Archives;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;
using Praetor.Server.Backups;
using Praetor.Server.Commands;
using Praetor.Server.Journal;
using Praetor.Server.Requests;
using Praetor.Server.Rotation;
using Praetor.Server.Versions;
using Praetor.ServerCalls.Snapshots;

namespace Praetor.Server.Snapshots;

/// <summary>
/// Saves this server's state as a snapshot archive. On the leader, it also restores archives into the cluster.
/// </summary>
/// <param name="others">Forwards requests to the leader or to another datacenter.</param>
/// <param name="restored">
/// Called after a state was restored: members and their services may have to be registered again.
/// </param>
internal sealed class SnapshotHandlers(
    RaftNode raft,
    TokenResolver tokens,
    ISnapshotLink others,
    JournalNotes notes,
    State.StateStore store,
    StateQuota quota,
    RaftPeers.LostDisk lostDisk,
    VersionChanges versions,
    BackupIdentity identity,
    ServerSettings settings,
    TimeProvider time,
    Func<Task> restored
) : ISnapshotLink
{
    // A small archive can decompress to any size. Consul has no limit. Even a large state is a hundredth of this size.
    private const long StateBytesMax = 1L << 40;

    private static readonly TimeSpan LeaderRetryInterval = TimeSpan.FromMilliseconds(100);

    public async ValueTask<RpcResult<SavedSnapshot>> SaveAsync(
        SnapshotRequest request,
        CancellationToken cancellationToken
    )
    {
        // Retry if the leader did not reply. If this server has become the leader, save locally. The hold timeout
        // starts at the first failure, because the leader may have worked or hung for minutes before that.
        long? failedAt = null;
        while (!await IsForThisServerAsync(request, cancellationToken))
        {
            var result = await others.SaveAsync(PrepareForwarding(request), cancellationToken);
            failedAt ??= time.GetTimestamp();
            if (
                result.Error is not { Kind: RpcErrorKind.Unavailable }
                || settings.IsOtherDatacenter(request.Datacenter)
                || time.GetElapsedTime(failedAt.Value) > settings.RpcHoldTimeout
            )
            {
                return result;
            }

            await Task.Delay(LeaderRetryInterval, time, cancellationToken);
        }

        return (await AuthorizeAsync(request, cancellationToken)).Error ?? await SaveOwnStateAsync(cancellationToken);
    }

    /// <summary>
    /// Saves this server's current state without an ACL check, for authorized requests and the leader's backups.
    /// </summary>
    public async ValueTask<RpcResult<SavedSnapshot>> SaveOwnStateAsync(CancellationToken cancellationToken)
    {
        if (raft.Applied == default)
        {
            return NothingToSave();
        }

        try
        {
            var snapshot = await raft.TakeSnapshotAsync(cancellationToken);
            var state = raft.OpenSnapshot(snapshot);
            return new SavedSnapshot(
                new SnapshotReply { Index = snapshot.Index.Value, KnownLeader = raft.KnowsLeader },
                (output, ending) =>
                    SnapshotArchive.WriteAsync(snapshot.ToArchive(), state, snapshot.Size, output, ending),
                state
            );
        }
        catch (StorageException failure)
        {
            return new RpcError(RpcErrorCode.Internal, $"failed to create Raft snapshot: {failure.Message}");
        }
    }

    public async ValueTask<RpcError?> RestoreAsync(
        SnapshotRequest request,
        Stream archive,
        CancellationToken cancellationToken
    )
    {
        if (request.AllowStale)
        {
            return RpcError.Invalid("stale not allowed for restore");
        }

        if (!await IsForThisServerAsync(request, cancellationToken))
        {
            return await others.RestoreAsync(PrepareForwarding(request), archive, cancellationToken);
        }

        if (lostDisk.IsLost)
        {
            return lostDisk.Rejection;
        }

        if (!(await AuthorizeAsync(request, cancellationToken)).TryGet(out var permissions, out var rejection))
        {
            return rejection;
        }

        try
        {
            using var snapshot = new UploadedSnapshot(raft, store);
            var meta = SnapshotMeta.FromArchive(
                await SnapshotArchive.ReadAsync(archive, snapshot.Upload.State, StateBytesMax, cancellationToken)
            );
            if (!snapshot.TryLoad(quota.BytesMaxWithReserve))
            {
                Rejections.Count(RejectionReason.StateQuota);
                return new RpcError(
                    RpcErrorCode.QuotaExceeded,
                    $"The snapshot was not restored, because its state exceeds the quota of {quota.BytesMax >> 20} MiB. "
                        + "Give the servers more memory, or raise limits.state_max_size_mb and reload the servers"
                );
            }

            // The client decides how long the upload takes, and its token may have been deleted meanwhile.
            if ((await AuthorizeAsync(request, cancellationToken)).Error is { } revoked)
            {
                return revoked;
            }

            if (!request.PraetorForce && ValidateOrigin(snapshot) is { } foreign)
            {
                return foreign;
            }

            if (!request.PraetorAllowRevokedTokens && ValidateTokens(snapshot) is { } outdated)
            {
                return outdated;
            }

            // Once the restore has begun, it is finished whether the client waits or not.
            return await versions.RestoreAsync(
                snapshot.FindVersions(),
                async () =>
                {
                    await snapshot.KeepSurvivorsAsync(hasUsableRecoveryKey: identity.PublicKey is not null);
                    return await FinishAsync(await raft.RestoreAsync(snapshot.Upload, meta.Index), meta, permissions);
                },
                cancellationToken
            );
        }
        catch (SnapshotArchiveException damaged)
        {
            return RpcError.Invalid(damaged.Message);
        }
        catch (Exception unreadable) when (unreadable is WireFormatException or InvalidDataException)
        {
            return RpcError.Invalid($"failed to read snapshot file: {unreadable.Message}");
        }
        catch (StorageException failure)
        {
            return new RpcError(RpcErrorCode.Internal, $"Raft error when restoring snapshot: {failure.Message}");
        }
    }

    /// <summary>
    /// The snapshot of another cluster invalidates every token and certificate at once. Only a cluster from
    /// <c>init</c> rejects it, because tools for Consul expect to restore a snapshot into any new cluster.
    /// </summary>
    private RpcError? ValidateOrigin(UploadedSnapshot snapshot)
    {
        var (own, other) = (store.View().CARoots(null).TrustDomain, snapshot.TrustDomain);
        if (identity.CAFingerprint is null || own.Length == 0 || NameCase.Same(own, other))
        {
            return null;
        }

        return RpcError.Invalid(
            $"The snapshot was not restored, because it is from another cluster. Its trust domain is \"{other}\", and "
                + $"this cluster has \"{own}\". The restore would replace all ACL tokens and the service mesh CA. "
                + "If you intend that, run `praetor snapshot restore -force` on a server"
        );
    }

    private RpcError? ValidateTokens(UploadedSnapshot snapshot) =>
        TokenCutoff.ValidateRestore(snapshot.View(), store.View(), settings.IsPrimary);

    private SnapshotRequest PrepareForwarding(SnapshotRequest request) =>
        settings.IsOtherDatacenter(request.Datacenter) ? store.View().RemoveLocalTokens(request) : request;

    /// <summary>
    /// The error for a server that has applied nothing. A server learns the commit index only from a leader, so it can
    /// be empty after a start, and its archive would be mistaken for a backup. "Nothing new to snapshot" is Consul's
    /// error text.
    /// </summary>
    private RpcError NothingToSave() =>
        new(
            RpcErrorCode.NotReady,
            "failed to create Raft snapshot: nothing new to snapshot: this server has not applied any log entry since it started"
                + (
                    raft.KnowsLeader
                        ? ". Try again in a moment"
                        : ", because there is no leader. Start the other servers. If they are permanently lost, "
                            + "recover the cluster with raft/peers.json in this server's data directory. "
                            + "The file raft/peers.info explains how"
                )
        );

    private async ValueTask<RpcResult<Authorizer>> AuthorizeAsync(
        SnapshotRequest request,
        CancellationToken cancellationToken
    )
    {
        if (!(await tokens.ResolveAsync(request.Token, cancellationToken)).TryGet(out var permissions, out var unknown))
        {
            return unknown;
        }

        // A snapshot contains all token secrets, so reading it amounts to full access.
        return permissions.Require(AclResource.Acl, AclAccess.Write) is { } denial ? denial : permissions;
    }

    /// <summary>
    /// Whether this server is the confirmed leader, or the request allows stale state. Like other requests, this call
    /// waits while there is no leader.
    /// </summary>
    private async ValueTask<bool> IsForThisServerAsync(SnapshotRequest request, CancellationToken cancellationToken)
    {
        if (settings.IsOtherDatacenter(request.Datacenter))
        {
            return false;
        }

        if (request.AllowStale)
        {
            return true;
        }

        var began = time.GetTimestamp();
        while ((await raft.ReadIndexAsync(cancellationToken)).Status != ReadStatus.Confirmed)
        {
            var hasOtherLeader = raft.View is { IsLeader: false, Leader: not null };
            if (hasOtherLeader || time.GetElapsedTime(began) >= settings.RpcHoldTimeout)
            {
                return false;
            }

            await Task.Delay(LeaderRetryInterval, time, cancellationToken);
        }

        return true;
    }

    private async ValueTask<RpcError?> FinishAsync(ClusterChangeStatus status, SnapshotMeta meta, Authorizer author)
    {
        if (status == ClusterChangeStatus.Done)
        {
            await notes.RestoredAsync(meta.Id, author);
            await restored();
            return null;
        }

        return status switch
        {
            ClusterChangeStatus.NotLeader => RpcError.NoLeader,
            ClusterChangeStatus.Stopped => RpcError.RaftStopped,
            _ => new RpcError(RpcErrorCode.Internal, $"Raft error when restoring snapshot: {status}"),
        };
    }
}
