using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Model.Operations;
using Praetor.Model.Recovery;
using Praetor.Model.Rpc;
using Praetor.Model.Settings;
using Praetor.Server.Commands;
using Praetor.Server.Queries;
using Praetor.Server.Requests;

namespace Praetor.Server.Backups;

/// <summary>
/// Handles the RPC methods that read and replace the backup plan and the recovery key, and that pause backups.
/// </summary>
internal sealed partial class BackupPlanHandlers(
    Proposals proposals,
    BlockingQuery queries,
    ServerDirectory servers,
    BackupIdentity identity,
    ServerSettings settings,
    ILogger<BackupPlanHandlers> logger
)
{
    public void AddTo(MethodTable table)
    {
        table.Add(SettingsMethods.GetBackupPlan, ServedBy.Leader, GetAsync);
        table.Add(SettingsMethods.SetBackupPlan, ServedBy.Leader, SetAsync);
        table.Add(SettingsMethods.SetBackupsPaused, ServedBy.Leader, SetPausedAsync);
        table.Add(SettingsMethods.SetRecoveryKey, ServedBy.Leader, SetRecoveryKeyAsync);
    }

    private ValueTask<RpcResult<BackupSettingsReply>> GetAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<BackupSettingsReply>(
            request with
            {
                MinQueryIndex = 0,
            },
            caller,
            _ => caller.Permissions.Require(AclResource.Operator, AclAccess.Read),
            (state, _, _) =>
            {
                var (index, plan) = BackupPlans.StoredIn(state, watch: null);
                return new BackupSettingsReply
                {
                    Index = index,
                    Settings = new()
                    {
                        Plan = plan,
                        LocalLocation = settings.Backups?.Place.ToString() ?? "",
                        Paused = BackupPlans.IsPaused(state, watch: null),
                        RecoveryPublicKey = identity.PublicKey ?? "",
                        Encrypted = BackupPlans.IsEncrypted(state, watch: null),
                        CanEncrypt = identity.CanEncrypt(state),
                        UnencryptedLocation = BackupPlans.ReadUnencryptedLocation(state),
                    },
                };
            },
            cancellationToken
        );

    /// <summary>
    /// The caller chooses who receives every ACL token, so the caller needs <c>acl:write</c>, as for saving a snapshot.
    /// </summary>
    private async ValueTask<RpcResult<EmptyReply>> SetAsync(
        BackupPlanRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.Require(AclResource.Acl, AclAccess.Write) is { } denial)
        {
            return denial;
        }

        if (request.Plan.Fault() is { } fault)
        {
            return RpcError.Invalid(fault);
        }

        // A plan accepts the paths of all operating systems. On Linux, C:\backups would be a relative path.
        if (request.Plan.ToPlan()?.Place is { Bucket: "" } place && !Path.IsPathRooted(place.DirectoryPath))
        {
            return RpcError.Invalid("the location must be an absolute path on the servers' operating system");
        }

        if (
            request.AllowsUnencrypted
            && request.Plan.ToPlan()?.Place is { Bucket.Length: > 0 } accepted
            && (await StoreAsync(BackupPlans.BuildUnencryptedCommand(accepted), caller, cancellationToken)).Error
                is { } error
        )
        {
            return error;
        }

        return await StoreAsync(BackupPlans.BuildCommand(request.Plan), caller, cancellationToken);
    }

    private async ValueTask<RpcResult<EmptyReply>> SetPausedAsync(
        BackupPauseRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        caller.Permissions.Require(AclResource.Acl, AclAccess.Write)
        ?? await StoreAsync(BackupPlans.BuildPauseCommand(request.Paused), caller, cancellationToken);

    /// <summary>
    /// The caller chooses who receives the private key of the servers' CA. The caller therefore needs <c>acl:write</c>,
    /// as for creating a join token for servers, which yields the same key.
    /// </summary>
    private async ValueTask<RpcResult<PublicRecoveryKey>> SetRecoveryKeyAsync(
        RecoveryKeyRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.Require(AclResource.Acl, AclAccess.Write) is { } denial)
        {
            return denial;
        }

        if (!RecoveryKey.IsPublicKey(request.PublicKey))
        {
            return RpcError.Invalid("the public key must be an X25519 key of 64 lowercase hexadecimal digits");
        }

        if (identity.CAFingerprint is not { } fingerprint)
        {
            return RpcError.Invalid(
                "only a cluster from `praetor init` can have a recovery key: the leader lacks machines.ca_key_file or a gossip key"
            );
        }

        var key = new PublicRecoveryKey { PublicKey = request.PublicKey, CAFingerprint = fingerprint };

        // A client that disconnects must not keep the change out of the log.
        cancellationToken.ThrowIfCancellationRequested();
        if ((await StoreAsync(identity.BuildCommand(key), caller, CancellationToken.None)).Error is { } error)
        {
            return error;
        }

        LogRecoveryKey(logger, key.PublicKey);
        return key;
    }

    private async ValueTask<RpcResult<EmptyReply>> StoreAsync(
        SystemMetadataRequest command,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        servers.ValidateSettingsWrite()
        ?? await proposals.WriteBetweenRestoresAsync(command, caller.Author, cancellationToken)
        ?? RpcResult.Success(EmptyReply.Empty);

    [LoggerMessage(LogLevel.Information, "The cluster has a new recovery key: publicKey={PublicKey}")]
    private static partial void LogRecoveryKey(ILogger logger, string publicKey);
}
