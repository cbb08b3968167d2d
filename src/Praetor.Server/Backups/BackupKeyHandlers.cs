using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Gossip.Serf;
using Praetor.Model.Operations;
using Praetor.Model.Recovery;
using Praetor.Model.Rotation;
using Praetor.Model.Rpc;
using Praetor.Model.Settings;
using Praetor.Server.Commands;
using Praetor.Server.Requests;

namespace Praetor.Server.Backups;

/// <summary>
/// Turns the encryption of backups on and off, and stores the recovery key of the servers' next CA. Both decide who can
/// read every secret, so both need <c>acl:write</c>.
/// </summary>
internal sealed partial class BackupKeyHandlers(
    Proposals proposals,
    ServerDirectory servers,
    BackupIdentity identity,
    ServerSettings settings,
    ServerSeams seams
)
{
    private readonly ILogger _logger = seams.Loggers.CreateLogger<BackupKeyHandlers>();

    public void AddTo(MethodTable table)
    {
        table.Add(SettingsMethods.SetBackupEncryption, ServedBy.Leader, SetEncryptionAsync);
        table.Add(SettingsMethods.SetNextRecoveryKey, ServedBy.Leader, SetNextKeyAsync);
    }

    private async ValueTask<RpcResult<EmptyReply>> SetEncryptionAsync(
        KnownKeyRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var error =
            caller.Permissions.Require(AclResource.Acl, AclAccess.Write)
            ?? servers.ValidateSettingsWrite()
            ?? await WriteEncryptionAsync(request.Key, caller.Author, cancellationToken);
        if (error is not null)
        {
            return error;
        }

        LogEncryption(_logger, request.Key is not null);
        return EmptyReply.Empty;
    }

    private async ValueTask<RpcError?> WriteEncryptionAsync(
        PublicRecoveryKey? key,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        var command = BackupPlans.BuildEncryptionCommand(isOn: key is not null);
        if (key is null)
        {
            return await proposals.WriteBetweenRestoresAsync(command, author, cancellationToken);
        }

        if (identity.PublicKey is not { } current)
        {
            return RpcError.Invalid("the cluster has no recovery key. Create one with `praetor settings recovery-key`");
        }

        if (key.PublicKey != current || key.CAFingerprint != identity.CAFingerprint)
        {
            return RpcError.Invalid(
                "this is not the cluster's recovery key. If that key is lost, run `praetor settings recovery-key -replace`"
            );
        }

        // The command uses a feature, so the version gate excludes a restore.
        return (await proposals.ProposeAsync(MessageType.SystemMetadata, command, author, cancellationToken)).Error;
    }

    private async ValueTask<RpcResult<EmptyReply>> SetNextKeyAsync(
        KnownKeyRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var key = request.Key ?? PublicRecoveryKey.Empty;
        var error =
            caller.Permissions.Require(AclResource.Acl, AclAccess.Write)
            ?? ValidateNextKey(key)
            ?? ValidateRotation()
            ?? servers.ValidateSettingsWrite()
            ?? await proposals.WriteBetweenRestoresAsync(
                BackupIdentity.BuildCommandForCA(key),
                caller.Author,
                cancellationToken
            );
        if (error is not null)
        {
            return error;
        }

        LogNextKey(_logger, key.PublicKey);
        return EmptyReply.Empty;
    }

    private RpcError? ValidateNextKey(PublicRecoveryKey key)
    {
        if (!RecoveryKey.IsPublicKey(key.PublicKey) || !RecoveryKey.IsFingerprint(key.CAFingerprint))
        {
            return RpcError.Invalid("the public key or the CA fingerprint is not valid");
        }

        if (identity.CAFingerprint is null)
        {
            return RpcError.Invalid("only a cluster from `praetor init` can rotate the servers' CA with this command");
        }

        return key.CAFingerprint == identity.CAFingerprint ? RpcError.Invalid("the leader uses this CA already") : null;
    }

    private RpcError? ValidateRotation()
    {
        if (servers.Datacenters().FirstOrDefault(it => it != settings.Datacenter) is { } other)
        {
            return RpcError.Invalid(
                $"the servers' CA cannot be rotated while the WAN pool has another datacenter, such as {other}, whose servers would be cut off"
            );
        }

        var rotating = seams.Lan.View.Members.FirstOrDefault(static it =>
            it.Status == MemberStatus.Alive && it.Tags.ContainsKey(TrustedCAsTag.Name)
        );
        return rotating is null
            ? null
            : RpcError.Invalid(
                $"a rotation of the servers' CA is unfinished, for example on {rotating.Name}. `praetor status` lists the nodes"
            );
    }

    [LoggerMessage(LogLevel.Information, "Changed the encryption of backups: on={IsOn}")]
    private static partial void LogEncryption(ILogger logger, bool isOn);

    [LoggerMessage(LogLevel.Information, "Stored the recovery key for the servers' next CA: publicKey={PublicKey}")]
    private static partial void LogNextKey(ILogger logger, string publicKey);
}
