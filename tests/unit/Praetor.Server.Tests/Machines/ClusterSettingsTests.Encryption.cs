using System.Security.Cryptography;
using Praetor.Foundation.Backups;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Recovery;
using Praetor.Model.Rotation;
using Praetor.Model.Rpc;
using Praetor.Model.Settings;
using Praetor.Model.Versions;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Machines;

// The encryption of backups, and the recovery key of the servers' next CA.
public sealed partial class ClusterSettingsTests
{
    private static readonly PublicRecoveryKey NextKey = new RecoveryKey(
        SHA256.HashData("next"u8),
        RecoveryKey.ComputeFingerprint("the next CA key")
    ).Public;

    [Fact]
    public async Task Encryption_needs_the_recovery_key_and_acl_write()
    {
        Assert.Matches("has no recovery key", (await SetEncryptionAsync(NextKey))?.Text);
        var key = (await SetRecoveryKeyAsync(PublicKey)).Value;

        Assert.Matches(
            "not the cluster's",
            (await SetEncryptionAsync(key with { PublicKey = NextKey.PublicKey }))?.Text
        );
        Assert.Matches("not the cluster's", (await SetEncryptionAsync(NextKey with { PublicKey = PublicKey }))?.Text);
        Assert.Matches(
            "^Permission denied",
            (await SetEncryptionAsync(key, (await TokenAsync(WritesAllButAcls)).SecretID))?.Text
        );
        Assert.False((await BackupsAsync()).Encrypted);
    }

    /// <summary>A server of Praetor 1.0 keeps the cluster at version 1, and would take unencrypted backups.</summary>
    [Fact]
    public async Task Encryption_and_cluster_version_1_exclude_each_other()
    {
        var key = (await SetRecoveryKeyAsync(PublicKey)).Value;
        var hold = new VersionHoldRequest
        {
            Token = Management,
            IsHeld = true,
            Version = 1,
        };
        Assert.Null(await SetEncryptionAsync(key));
        Assert.Matches("backup-encryption", (await _server.TryAsync(VersionMethods.Hold, hold)).Error?.Text);

        Assert.Null(await SetEncryptionAsync(null));
        await _server.CallAsync(VersionMethods.Hold, hold);

        Assert.Matches("backup encryption", (await SetEncryptionAsync(key))?.Text);
        Assert.Equal((false, false), ((await BackupsAsync()).Encrypted, (await BackupsAsync()).CanEncrypt));
    }

    [Fact]
    public async Task Backups_stay_encrypted_after_a_new_plan_and_after_a_restore()
    {
        var key = (await SetRecoveryKeyAsync(PublicKey)).Value;
        using var archive = new MemoryStream(await _server.SaveAsync(Management));
        Assert.Null(await SetEncryptionAsync(key));

        Assert.Null(await _server.Snapshots.RestoreAsync(new() { Token = Management }, archive, default));
        var read = new KeyRequest { Token = Management, Key = GoodBackup.Key };
        var before = await _server.CallAsync(KvMethods.Get, read);
        Assert.Null(await SetPlanAsync(PlanAt("a")));
        await _server.CallAsync(KvMethods.Get, read with { MinQueryIndex = before.Index });

        var files = Directory.GetFiles(PlanAt("a").Location).Order(StringComparer.Ordinal).ToList();
        Assert.Equal(
            [".snap.age", ".snap.age.identity"],
            files.Select(static it => it[it.LastIndexOf(".snap", StringComparison.Ordinal)..])
        );
        Assert.StartsWith(
            "age-encryption.org/v1\n",
            await File.ReadAllTextAsync(files[0], TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Report_warns_about_a_remote_plan_until_it_is_accepted_or_encrypted()
    {
        var remote = new StoredBackupPlan { Location = "s3://a/dc1", Interval = "1h" };
        Assert.Null(await SetPausedAsync(true));
        Assert.Null(await SetPlanAsync(remote));
        Assert.False(await IsWarnedAsync());
        var key = (await SetRecoveryKeyAsync(PublicKey)).Value;
        Assert.True(await IsWarnedAsync());

        await _server.CallAsync(
            SettingsMethods.SetBackupPlan,
            new()
            {
                Token = Management,
                Plan = remote,
                AllowsUnencrypted = true,
            }
        );
        Assert.False(await IsWarnedAsync());
        Assert.Null(await SetPlanAsync(remote with { Location = "s3://b/dc1" }));
        Assert.True(await IsWarnedAsync());
        Assert.Null(await SetEncryptionAsync(key));
        Assert.False(await IsWarnedAsync());

        async Task<bool> IsWarnedAsync() =>
            (await _server.CallAsync(StatusMethods.AgentReport, new() { Token = Management })).BackupsUnencrypted;
    }

    [Fact]
    public async Task Leader_uses_and_replaces_the_recovery_key_of_its_own_CA()
    {
        await SetRecoveryKeyAsync(PublicKey);
        Assert.Null(await SetNextKeyAsync(NextKey));
        Assert.Equal(PublicKey, (await BackupsAsync()).RecoveryPublicKey);
        var archive = await _server.SaveAsync(Management);
        await _server.DisposeAsync();

        await StartAsync(RunningServer.Settings, "the next CA key");
        await RestoreAsync();
        Assert.Equal(NextKey.PublicKey, (await BackupsAsync()).RecoveryPublicKey);
        var replaced = RecoveryKey.DerivePublicKey(SHA256.HashData("replaced"u8));
        await SetRecoveryKeyAsync(replaced);
        await RestoreAsync();

        Assert.Equal(replaced, (await BackupsAsync()).RecoveryPublicKey);

        async Task RestoreAsync()
        {
            using var stream = new MemoryStream(archive);
            Assert.Null(await _server.Snapshots.RestoreAsync(new() { Token = Management }, stream, default));
        }
    }

    [Fact]
    public async Task Next_recovery_key_is_validated_and_needs_a_finished_rotation()
    {
        var own = RecoveryKey.ComputeFingerprint("the CA key");
        Assert.Matches("not valid", (await SetNextKeyAsync(NextKey with { CAFingerprint = "x" }))?.Text);
        Assert.Matches("uses this CA", (await SetNextKeyAsync(NextKey with { CAFingerprint = own }))?.Text);

        await _server.Lan.ChangeTagAsync(TrustedCAsTag.Name, static _ => "old,new", CancellationToken.None);

        Assert.Matches("unfinished", (await SetNextKeyAsync(NextKey))?.Text);
    }

    private async Task<RpcError?> SetEncryptionAsync(PublicRecoveryKey? key, string token = Management) =>
        (await _server.TryAsync(SettingsMethods.SetBackupEncryption, new() { Token = token, Key = key })).Error;

    private async Task<RpcError?> SetNextKeyAsync(PublicRecoveryKey key) =>
        (await _server.TryAsync(SettingsMethods.SetNextRecoveryKey, new() { Token = Management, Key = key })).Error;
}
