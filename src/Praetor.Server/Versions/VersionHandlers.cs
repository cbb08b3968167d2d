using Praetor.Acl.Authorizer;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Storage;
using Praetor.Model.Rpc;
using Praetor.Model.Versions;
using Praetor.Server.Requests;
using Praetor.ServerCalls;

namespace Praetor.Server.Versions;

/// <summary>Handles the <see cref="VersionMethods"/>.</summary>
internal sealed class VersionHandlers(
    RaftNode raft,
    ServerId local,
    VersionLimits limits,
    VersionChanges changes,
    ServerDirectory directory,
    IRemoteServers remote,
    TimeProvider time
)
{
    // A server that exceeds this timeout still finishes its snapshot, and the operator can repeat the command.
    private static readonly TimeSpan SnapshotTimeMax = TimeSpan.FromSeconds(50);

    public void AddTo(MethodTable table)
    {
        table.Add(VersionMethods.Get, ServedBy.Leader, (_, caller, _) => ValueTask.FromResult(Get(caller)));
        table.Add(VersionMethods.Hold, ServedBy.Leader, HoldAsync);
        table.Add(
            VersionMethods.TakeSnapshot,
            ServedBy.AnyServer,
            async (request, caller, cancellationToken) =>
                caller.Permissions.Require(AclResource.Operator, AclAccess.Write)
                ?? await TakeSnapshotAsync(request, cancellationToken)
        );
    }

    private RpcResult<ClusterVersionStatus> Get(Caller caller)
    {
        if (caller.Permissions.Require(AclResource.Operator, AclAccess.Read) is { } denial)
        {
            return denial;
        }

        if (!raft.ServesNewest)
        {
            return RpcError.NoLeader;
        }

        var stored = limits.Stored;
        var lower = limits.ListLimitsForRaising().Where(static it => it.Level < FeatureLevel.Latest);
        var conflicts = limits.AliveServers().Select(it => changes.ValidatePeer(it, MaySeeAllRecords(caller)));
        return new ClusterVersionStatus
        {
            Version = stored.Version,
            ConsulRelease = stored.Level.ConsulRelease,
            Held = stored.IsHeld,
            Limits = [.. lower.Select(static it => it.Cause).Distinct()],
            Conflicts = [.. conflicts.OfType<string>()],
        };
    }

    private static bool MaySeeAllRecords(Caller caller) =>
        caller.Permissions.Allows(AclResource.Acl, AclAccess.Write, "");

    private async ValueTask<RpcResult<EmptyReply>> HoldAsync(
        VersionHoldRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.Require(AclResource.Operator, AclAccess.Write) is { } denial)
        {
            return denial;
        }

        var level = FeatureLevel.FromVersion(request.Version, request.ConsulRelease);
        var error = request.IsHeld
            ? directory.ValidateSettingsWrite()
                ?? await changes.HoldAsync(level, MaySeeAllRecords(caller), cancellationToken)
                ?? await SnapshotEverywhereAsync(request.Token)
            : await changes.ReleaseAsync(cancellationToken);
        return error is null ? EmptyReply.Empty : error;
    }

    /// <summary>
    /// Makes the servers take a Raft snapshot. An older executable then starts from that snapshot, and replays no entry
    /// of a higher version.
    /// </summary>
    private async ValueTask<RpcError?> SnapshotEverywhereAsync(string token)
    {
        var view = raft.View;
        var request = new TakeSnapshotRequest
        {
            Index = view.Applied.Value,
            Term = view.Term.Value,
            Token = token,
        };
        var results = await Task.WhenAll(view.Configuration.Servers.Select(it => RequestSnapshotAsync(it, request)));
        return string.Join("; ", results.OfType<string>()) is { Length: > 0 } failures
            ? new RpcError(
                RpcErrorCode.Internal,
                $"The cluster version is held, but some servers did not confirm a snapshot: {failures}. Start or remove these servers, and repeat the command before you replace an executable"
            )
            : null;
    }

    /// <returns>The server's name with the error, or null.</returns>
    private async Task<string?> RequestSnapshotAsync(RaftServer peer, TakeSnapshotRequest request)
    {
        if (directory.Find(peer)?.Server is not { } server)
        {
            return $"{peer.Address}: the server is not in the gossip pool";
        }

        if (!server.IsPraetor)
        {
            return null;
        }

        var result = await CallDeadline.RunAsync(
            ended =>
                peer.Id == local
                    ? TakeSnapshotAsync(request, ended)
                    : remote.CallAsync(server.Address, VersionMethods.TakeSnapshot, request, ended),
            SnapshotTimeMax,
            time,
            CancellationToken.None
        );
        return result.Error is { } error ? $"{server.Name}: {error.Text}" : null;
    }

    private async ValueTask<RpcResult<EmptyReply>> TakeSnapshotAsync(
        TakeSnapshotRequest request,
        CancellationToken cancellationToken
    )
    {
        // A server that has applied nothing has no state to save.
        var index = new LogIndex(Math.Max(request.Index, 1));
        if (!await raft.AwaitAppliedAsync(index, new Term(request.Term), cancellationToken))
        {
            return RpcError.RaftStopped;
        }

        try
        {
            await raft.TakeSnapshotAsync(cancellationToken);
            return EmptyReply.Empty;
        }
        catch (StorageException failure)
        {
            return new RpcError(RpcErrorCode.Internal, $"failed to create Raft snapshot: {failure.Message}");
        }
    }
}
