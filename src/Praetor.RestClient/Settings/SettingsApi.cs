using System.Security.Cryptography;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Journal;
using Praetor.Model.Json;
using Praetor.Model.Recovery;
using Praetor.Model.Settings;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Settings;

/// <summary>Reads and replaces the settings that the cluster stores.</summary>
public sealed class SettingsApi
{
    private const string BackupPath = "/v1/praetor/backup-plan";
    private const string JournalPath = "/v1/praetor/journal/prefixes";
    private const string ExternalChecksPath = "/v1/praetor/external-checks";

    private readonly ApiTransport _transport;

    internal SettingsApi(ApiTransport transport) => _transport = transport;

    public async Task<BackupSettings> BackupsAsync(CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get(BackupPath), cancellationToken)).Record<BackupSettings>().Value;

    /// <param name="allowsUnencrypted">Whether the operator accepts unencrypted backups at the plan's location.</param>
    public async Task SetBackupsAsync(
        StoredBackupPlan plan,
        bool allowsUnencrypted,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest
            .Put(BackupPath, GoJson.Encode(plan, GoJson.Compact))
            .WithIf(allowsUnencrypted, "unencrypted", "true");
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();
    }

    /// <param name="key">The cluster's recovery key, or null to turn the encryption off.</param>
    public Task SetBackupEncryptionAsync(PublicRecoveryKey? key, CancellationToken cancellationToken) =>
        SendKeyAsync("encryption", key, cancellationToken);

    /// <summary>Stores the recovery key that applies once the leader has the CA that the key names.</summary>
    public Task SetNextRecoveryKeyAsync(PublicRecoveryKey key, CancellationToken cancellationToken) =>
        SendKeyAsync("next-recovery-key", key, cancellationToken);

    public async Task SetBackupsPausedAsync(bool isPaused, CancellationToken cancellationToken)
    {
        var request = new ApiRequest(isPaused ? HttpMethod.Put : HttpMethod.Delete, $"{BackupPath}/pause");
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();
    }

    /// <summary>Replaces the cluster's recovery key. The private half never leaves this process.</summary>
    public async Task<RecoveryKey> CreateRecoveryKeyAsync(CancellationToken cancellationToken)
    {
        var privateKey = RandomNumberGenerator.GetBytes(RecoveryKey.PrivateKeyBytes);
        var request = ApiRequest
            .Put($"{BackupPath}/recovery-key")
            .With("public-key", RecoveryKey.DerivePublicKey(privateKey));
        var stored = (await _transport.SendAsync(request, cancellationToken)).Record<PublicRecoveryKey>().Value;
        return new RecoveryKey(privateKey, stored.CAFingerprint);
    }

    /// <summary>The prefixes that apply on the leader.</summary>
    public async Task<JournalPrefixes> JournalAsync(CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get(JournalPath), cancellationToken)).Record<JournalPrefixes>().Value;

    public Task SetJournalAsync(JournalPrefixes prefixes, CancellationToken cancellationToken) =>
        PutAsync(JournalPath, GoJson.Encode(prefixes, GoJson.Compact), cancellationToken);

    public async Task<ExternalCheckReport> GetExternalChecksAsync(CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get(ExternalChecksPath), cancellationToken))
            .Record<ExternalCheckReport>()
            .Value;

    public Task SetExternalChecksAsync(ExternalCheckSetting setting, CancellationToken cancellationToken) =>
        PutAsync(ExternalChecksPath, GoJson.Encode(setting, GoJson.Compact), cancellationToken);

    private async Task SendKeyAsync(string name, PublicRecoveryKey? key, CancellationToken cancellationToken)
    {
        var request = new ApiRequest(key is null ? HttpMethod.Delete : HttpMethod.Put, $"{BackupPath}/{name}")
            .WithAny("public-key", key?.PublicKey ?? "")
            .WithAny("ca-fingerprint", key?.CAFingerprint ?? "");
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();
    }

    private async Task PutAsync(string path, byte[] body, CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Put(path, body), cancellationToken)).RequireOk();
}
