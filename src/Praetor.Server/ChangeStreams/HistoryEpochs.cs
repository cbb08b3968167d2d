using System.Globalization;
using Praetor.Acl.Authorizer;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Loops;
using Praetor.Model.ChangeStreams;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Versions;
using Praetor.Server.Commands;
using Praetor.Server.Requests;
using Praetor.Server.Versions;
using Praetor.State;

namespace Praetor.Server.ChangeStreams;

/// <summary>
/// Stores the epoch of the change stream in the system metadata. The leader writes it when the stream is first used,
/// so every server starts its history at the same log entry. The leader replaces it after a restore, because a cluster
/// that is rebuilt from a snapshot uses the lost cluster's indexes again. Thread-safe.
/// </summary>
internal sealed class HistoryEpochs(
    ChangeStreamHistory history,
    RaftNode raft,
    RequestForwarding forwarding,
    VersionGate gate,
    VersionLimits limits,
    Proposals proposals,
    Random random
)
{
    public const string MetadataKey = "praetor-change-epoch";

    // Guards random, and keeps two first streams from writing two epochs.
    private readonly AsyncSlots _writer = new(1);

    /// <summary>Returns 0 if the stream was never used, or if the cluster version lacks it.</summary>
    public static ulong Read(StateView state) =>
        state.ClusterVersion.Version >= ClusterVersions.V1
        && ulong.TryParse(
            state.SystemMetadata(null, MetadataKey).Value?.Value,
            CultureInfo.InvariantCulture,
            out var epoch
        )
            ? epoch
            : 0;

    public void AddTo(MethodTable table) =>
        table.Add(
            ChangeStreamMethods.StartHistory,
            ServedBy.Leader,
            (_, caller, cancellationToken) => StartAsync(caller.Permissions, cancellationToken)
        );

    /// <summary>Returns the leader's epoch and index. The leader writes an epoch first if it has none.</summary>
    public ValueTask<RpcResult<ChangeStreamReply>> RequestAsync(
        string token,
        Authorizer permissions,
        CancellationToken cancellationToken
    ) =>
        raft.View.IsLeader
            ? StartAsync(permissions, cancellationToken)
            : forwarding.ToLeaderAsync(ChangeStreamMethods.StartHistory, new() { Token = token }, cancellationToken);

    /// <summary>
    /// Does not wait for the next stream, because the servers' next snapshot will not show that the epoch was restored.
    /// After a failure, the next round tries again.
    /// </summary>
    public async ValueTask RenewAfterRestoreAsync(CancellationToken cancellationToken)
    {
        if (history.Epoch is { Value: not 0, IsRestored: true })
        {
            await WriteIfInvalidAsync(cancellationToken);
        }
    }

    private async ValueTask<RpcResult<ChangeStreamReply>> StartAsync(
        Authorizer permissions,
        CancellationToken cancellationToken
    )
    {
        if (!(await raft.ReadIndexAsync(cancellationToken)).IsConfirmed)
        {
            return RpcError.NoLeader;
        }

        // The first stream of a new cluster can arrive before the leader's first round.
        await gate.RaiseAsync(cancellationToken);
        if (limits.Stored.Version < ClusterVersions.V1)
        {
            List<VersionLimit> obstacles =
            [
                .. limits.ListLimitsForRaising().Where(static it => it.Level < FeatureLevel.V1),
            ];
            return obstacles.Count == 0
                ? RpcError.NoLeader
                : new RpcError(
                    RpcErrorCode.UnknownMethod,
                    $"The change stream {VersionLimit.ExplainNeed(FeatureLevel.V1, obstacles)}"
                );
        }

        // The history costs every server memory, so a client without any use for it must not switch it on.
        if (
            history.Epoch.Value == 0
            && !permissions.AllowsAny(AclResource.Key, AclAccess.Read)
            && !permissions.AllowsAny(AclResource.Service, AclAccess.Read)
        )
        {
            return new RpcError(
                RpcErrorCode.PermissionDenied,
                $"{WellKnownErrors.PermissionDenied}: the first change stream of a cluster needs a token that may read a key or a service"
            );
        }

        if (await WriteIfInvalidAsync(cancellationToken) is { } error)
        {
            return error;
        }

        // Without a window, a restore or a hold has intervened. The request path retries after this error.
        return history.FindWindow(history.Entries, after: 0) is { } window
            ? new ChangeStreamReply { Epoch = window.Epoch, Index = window.Index }
            : RpcError.NoLeader;
    }

    private async ValueTask<RpcError?> WriteIfInvalidAsync(CancellationToken cancellationToken)
    {
        await _writer.AcquireAsync(cancellationToken);
        try
        {
            if (history.Epoch is { Value: not 0, IsRestored: false })
            {
                return null;
            }

            var epoch = random.NextInt64(1, long.MaxValue).ToString(CultureInfo.InvariantCulture);
            var command = new SystemMetadataRequest
            {
                Op = "upsert",
                Entry = new() { Key = MetadataKey, Value = epoch },
            };

            // Reads must work in a cluster whose state is full.
            var stored = await proposals.ProposeWithoutQuotaAsync(
                MessageType.SystemMetadata,
                command,
                CancellationToken.None
            );
            return stored.Error;
        }
        finally
        {
            _writer.Release();
        }
    }
}
