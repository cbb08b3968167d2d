using System.Security.Cryptography;
using System.Threading.Channels;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Diagnosis;
using Praetor.Model.Journal;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Recovery;
using Praetor.Model.Rpc;
using Praetor.Model.Settings;
using Praetor.Platform.Ids;
using Praetor.Platform.ObjectStores;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Machines;

/// <summary>Who may read and change the cluster's settings, and when a configuration overrides them.</summary>
public sealed partial class ClusterSettingsTests : IAsyncLifetime
{
    private const string Management = "11111111-2222-4333-8444-555555555555";
    private const string ReadsServices = """service_prefix "" { policy = "read" }""";
    private const string WritesAllButAcls = """
        key_prefix "" { policy = "write" }
        node_prefix "" { policy = "write" }
        service_prefix "" { policy = "write" }
        agent_prefix "" { policy = "write" }
        operator = "write"
        acl = "read"
        """;

    private static readonly byte[] PrivateKey = SHA256.HashData("recovery"u8);
    private static readonly string PublicKey = RecoveryKey.DerivePublicKey(PrivateKey);

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory();
    private readonly Channel<BackupPlace> _opened = Channel.CreateUnbounded<BackupPlace>();
    private RunningServer _server = null!; // Set before each test.
    private int _policies;

    [Fact]
    public async Task Windows_path_is_rejected_on_other_systems()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The path is absolute on Windows.");

        var error = await SetPlanAsync(new() { Location = @"C:\backups", Interval = "1h" });

        Assert.Contains("absolute path", error?.Text, StringComparison.Ordinal);
    }

    /// <summary>Bug: the leader's record in the KV store was mistaken for that of a snapshot agent.</summary>
    [Fact]
    public async Task After_backups_are_turned_off_only_a_snapshot_agent_makes_them_due()
    {
        await ClaimBackupAsync();
        var read = new KeyRequest { Token = Management, Key = GoodBackup.Key };
        var claimed = await _server.CallAsync(KvMethods.Get, read);
        Assert.Null(await SetPlanAsync(PlanAt("a")));
        await _server.CallAsync(KvMethods.Get, read with { MinQueryIndex = claimed.Index });

        Assert.Null(await SetPlanAsync(StoredBackupPlan.Empty));

        Assert.Equal(TimeSpan.Zero, await ReadIntervalAsync());
        await ClaimBackupAsync();
        Assert.Equal(TimeSpan.FromHours(1), await ReadIntervalAsync());

        async Task<TimeSpan> ReadIntervalAsync() =>
            (
                await _server.CallAsync(StatusMethods.AgentReport, new() { Token = Management })
            ).BackupInterval.ToTimeSpan();
    }

    [Fact]
    public async Task Only_an_agent_gets_the_DNS_token()
    {
        var dns = await TokenAsync(ReadsServices, DnsAccess.Accessor);
        var service = await StoreAsync(new() { ServiceIdentities = [new() { ServiceName = "c1" }] });

        Assert.Equal(dns.SecretID, (await DnsTokenAsync(await AgentAsync("c1"))).Value.Secret);
        foreach (var other in new[] { "", service.SecretID, dns.SecretID, await AgentAsync("c2") })
        {
            Assert.StartsWith("Permission denied", (await DnsTokenAsync(other)).Error?.Text, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("""service "web" { policy = "write" }""")]
    [InlineData("""service "web" { policy = "read", intentions = "write" }""")]
    [InlineData("""key_prefix "" { policy = "read" }""")]
    [InlineData("""acl = "read" """)]
    public async Task DNS_token_with_more_permissions_is_withheld(string rules)
    {
        await TokenAsync(rules, DnsAccess.Accessor);

        var reply = (await DnsTokenAsync(await AgentAsync("c1"))).Value;

        Assert.Equal("", reply.Secret);
        Assert.Contains("allows more", reply.Fault, StringComparison.Ordinal);
    }

    [Fact]
    public async Task DNS_token_with_an_identity_is_withheld()
    {
        await StoreAsync(new() { AccessorID = DnsAccess.Accessor, ServiceIdentities = [new() { ServiceName = "a" }] });

        Assert.Equal("", (await DnsTokenAsync(await AgentAsync("c1"))).Value.Secret);
    }

    [Fact]
    public async Task Waiting_agent_gets_a_new_DNS_token()
    {
        var agent = await AgentAsync("c1");
        var policy = await PolicyAsync(ReadsServices);
        var waiting = DnsTokenAsync(agent, (await DnsTokenAsync(agent)).Value.Index);

        var dns = await StoreAsync(new() { AccessorID = DnsAccess.Accessor, Policies = [policy] });

        Assert.Equal(dns.SecretID, (await waiting).Value.Secret);
    }

    [Fact]
    public async Task Token_that_cannot_save_a_snapshot_cannot_redirect_the_backups()
    {
        var broad = (await TokenAsync(WritesAllButAcls)).SecretID;

        Assert.Contains("acl:write", (await SetPlanAsync(PlanAt("a"), broad))?.Text, StringComparison.Ordinal);
        Assert.Equal(StoredBackupPlan.Empty, (await BackupsAsync()).Plan);
        Assert.NotNull(
            (await _server.TryAsync(SettingsMethods.GetBackupPlan, new() { Token = await AgentAsync("c1") })).Error
        );
    }

    [Fact]
    public async Task Token_that_cannot_invite_a_server_can_neither_replace_the_recovery_key_nor_pause_backups()
    {
        var broad = (await TokenAsync(WritesAllButAcls)).SecretID;

        Assert.Contains(
            "acl:write",
            (await SetRecoveryKeyAsync(PublicKey, broad)).Error?.Text,
            StringComparison.Ordinal
        );
        Assert.Contains("acl:write", (await SetPausedAsync(true, broad))?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Recovery_key_with_which_anyone_could_decrypt_is_rejected() =>
        Assert.Contains("X25519", (await SetRecoveryKeyAsync(new('0', 64))).Error?.Text, StringComparison.Ordinal);

    [Fact]
    public async Task Recovery_key_opens_the_backup_of_the_leader()
    {
        var key = new RecoveryKey(PrivateKey, (await SetRecoveryKeyAsync(PublicKey)).Value.CAFingerprint);
        await ClaimBackupAsync();
        var read = new KeyRequest { Token = Management, Key = GoodBackup.Key };
        var claimed = await _server.CallAsync(KvMethods.Get, read);

        Assert.Null(await SetPlanAsync(PlanAt("a")));
        await _server.CallAsync(KvMethods.Get, read with { MinQueryIndex = claimed.Index });

        var files = Directory
            .GetFiles(PlanAt("a").Location)
            .Order(StringComparer.Ordinal)
            .Take(2)
            .Select(File.ReadAllBytes)
            .ToList();
        Assert.Equal(
            IdentityOutcome.Opened,
            IdentityFile.Open(files[1], key, SHA256.HashData(files[0]), out var identity)
        );
        Assert.Equal(_server.Lan.Keys, identity.GossipKeys);
    }

    [Fact]
    public async Task Recovery_key_from_the_snapshot_of_another_cluster_is_not_used()
    {
        await SetRecoveryKeyAsync(PublicKey);
        using var archive = new MemoryStream(await _server.SaveAsync(Management));

        await _server.DisposeAsync();
        await StartAsync(RunningServer.Settings, "another CA key");
        Assert.Null(
            await _server.Snapshots.RestoreAsync(new() { Token = Management }, archive, CancellationToken.None)
        );

        Assert.Equal("", (await BackupsAsync()).RecoveryPublicKey);
        Assert.True(
            (await _server.CallAsync(StatusMethods.AgentReport, new() { Token = Management })).RecoveryKeyUnusable
        );
    }

    [Fact]
    public async Task Restore_does_not_bring_back_a_replaced_recovery_key()
    {
        await SetRecoveryKeyAsync(RecoveryKey.DerivePublicKey(SHA256.HashData("leaked"u8)));
        using var archive = new MemoryStream(await _server.SaveAsync(Management));
        await SetRecoveryKeyAsync(PublicKey);

        Assert.Null(await _server.Snapshots.RestoreAsync(new() { Token = Management }, archive, default));

        Assert.Equal(PublicKey, (await BackupsAsync()).RecoveryPublicKey);
    }

    /// <summary>Bug: a restore ended the pause of a rehearsal, which then deleted the backups of production.</summary>
    [Fact]
    public async Task Restore_does_not_interrupt_the_pause_of_backups()
    {
        Assert.Null(await SetPlanAsync(PlanAt("production")));
        using var archive = new MemoryStream(await _server.SaveAsync(Management));
        await NextOpenedAsync();
        await _server.DisposeAsync();
        await StartAsync(RunningServer.Settings);
        Assert.Null(await SetPausedAsync(true));

        Assert.Null(await _server.Snapshots.RestoreAsync(new() { Token = Management }, archive, default));

        Assert.True((await BackupsAsync()).Paused);
        Assert.Equal(PlanAt("production"), (await BackupsAsync()).Plan);
        Assert.Null(await SetPlanAsync(PlanAt("rehearsal")));
        Assert.Null(await SetPausedAsync(false));
        Assert.Equal(PlanAt("rehearsal").Location, (await NextOpenedAsync()).DirectoryPath);
    }

    [Fact]
    public async Task Restore_does_not_pause_backups_that_were_resumed()
    {
        Assert.Null(await SetPausedAsync(true));
        using var archive = new MemoryStream(await _server.SaveAsync(Management));
        Assert.Null(await SetPausedAsync(false));

        Assert.Null(await _server.Snapshots.RestoreAsync(new() { Token = Management }, archive, default));

        Assert.False((await BackupsAsync()).Paused);
    }

    [Fact]
    public async Task Leader_starts_no_backup_while_backups_are_paused()
    {
        Assert.Null(await SetPausedAsync(true));
        Assert.Null(await SetPlanAsync(PlanAt("production")));
        Assert.True((await _server.CallAsync(StatusMethods.AgentReport, new() { Token = Management })).BackupsPaused);
        Assert.Null(await SetPlanAsync(PlanAt("rehearsal")));

        Assert.Null(await SetPausedAsync(false));

        Assert.Equal(PlanAt("rehearsal").Location, (await NextOpenedAsync()).DirectoryPath);
    }

    [Theory]
    [InlineData("backups", "1h", "", "absolute path")]
    [InlineData("/b", "0s", "", "at least 1s")]
    [InlineData("/b", "often", "", "a duration")]
    [InlineData("/b\n", "1h", "", "control character")]
    [InlineData("s3://", "1h", "", "an S3 bucket")]
    [InlineData("s3://b", "1h", "https://key:secret@store", "credentials")]
    [InlineData("", "1h", "", "needs a location")]
    public async Task Invalid_plan_is_rejected(string location, string interval, string endpoint, string error)
    {
        var plan = new StoredBackupPlan
        {
            Location = location,
            Interval = interval,
            Endpoint = endpoint,
        };

        Assert.Contains(error, (await SetPlanAsync(plan))?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Leader_follows_each_new_plan()
    {
        foreach (var plan in new[] { PlanAt("first"), PlanAt("second") })
        {
            Assert.Null(await SetPlanAsync(plan));
            Assert.Equal(plan.Location, (await NextOpenedAsync()).DirectoryPath);
        }

        Assert.Null(await SetPlanAsync(StoredBackupPlan.Empty));
        Assert.Equal(StoredBackupPlan.Empty, (await BackupsAsync()).Plan);
    }

    /// <summary>Bug: any token that could write the KV entry could hide that the servers' backups failed.</summary>
    [Fact]
    public async Task Last_backup_time_is_read_from_the_KV_store_only_if_no_backup_plan_is_set()
    {
        var failing = PlanAt("file");
        await File.WriteAllTextAsync(failing.Location, "", TestContext.Current.CancellationToken);
        await ClaimBackupAsync();
        Assert.Equal(DateTimeOffset.UnixEpoch, (await LastBackupAsync()).ToDateTimeOffset());

        Assert.Null(await SetPlanAsync(failing));

        Assert.True((await LastBackupAsync()).IsZero);
    }

    [Fact]
    public async Task Leader_records_its_backup_in_the_KV_store_but_ignores_later_changes_to_that_entry()
    {
        await ClaimBackupAsync();
        var read = new KeyRequest { Token = Management, Key = GoodBackup.Key };
        var claimed = await _server.CallAsync(KvMethods.Get, read);
        Assert.Null(await SetPlanAsync(PlanAt("a")));
        var written = await _server.CallAsync(KvMethods.Get, read with { MinQueryIndex = claimed.Index });

        await ClaimBackupAsync();

        Assert.True(written.Index > claimed.Index);
        Assert.True((await LastBackupAsync()).ToDateTimeOffset() > DateTimeOffset.UnixEpoch);
    }

    [Fact]
    public async Task Local_configuration_overrides_the_cluster_settings()
    {
        var local = PlanAt("local");
        var prefixes = new JournalPrefixes { Except = ["secret/"] };
        await _server.DisposeAsync();
        await StartAsync(
            RunningServer.Settings with
            {
                Backups = local.ToPlan(),
                Journal = new(1 << 20, TimeSpan.FromDays(1), prefixes) { Local = prefixes },
            }
        );

        Assert.Null(await SetPlanAsync(PlanAt("stored")));
        Assert.Equal($"{local.Location}/", (await BackupsAsync()).LocalLocation);
        Assert.Equal(local.Location, (await NextOpenedAsync()).DirectoryPath);
        Assert.Null(await SetPrefixesAsync(new() { Keep = [""] }));
        Assert.Contains(
            "journal.except_values",
            (await SetPrefixesAsync(new() { Keep = [""], Except = [] }))?.Text,
            StringComparison.Ordinal
        );
    }

    /// <summary>Bug: the journal's prefixes were written in a log entry at which Consul 1.7 crashes.</summary>
    [Fact]
    public async Task Nothing_is_stored_while_a_server_is_too_old()
    {
        var tags = RunningServer.Tags("dc1");
        tags["build"] = "1.7.3:8b4a3d95";
        await _server.Lan.SetTagsAsync(tags, CancellationToken.None);

        Assert.Contains("older than", (await SetPlanAsync(PlanAt("a")))?.Text, StringComparison.Ordinal);
        Assert.Contains("older than", (await SetPrefixesAsync(new()))?.Text, StringComparison.Ordinal);
    }

    public async ValueTask InitializeAsync() => await StartAsync(RunningServer.Settings);

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _directory.Delete(recursive: true);
    }

    private async Task StartAsync(ServerSettings settings, string caKey = "the CA key")
    {
        _server = await RunningServer.StartEncryptedAsync(
            settings with
            {
                Acl = new()
                {
                    Enabled = true,
                    DefaultPolicy = "deny",
                    InitialManagement = Management,
                },
            },
            seams =>
                seams with
                {
                    CreateBackupStore = Open,
                    CAKey = caKey,
                    Entropy = new SystemEntropy(),
                    MakeReport = static (_, _) => new(new AgentReport()),
                }
        );
        await _server.AwaitFirstRoundAsync(Management);
    }

    private IBackupStore Open(BackupPlace place)
    {
        _opened.Writer.TryWrite(place);
        return BackupStores.Create(place);
    }

    private async Task<BackupPlace> NextOpenedAsync()
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        return await _opened.Reader.ReadAsync(timeout.Token);
    }

    private async Task ClaimBackupAsync()
    {
        var claim = new GoodBackup("elsewhere", DateTimeOffset.UnixEpoch, TimeSpan.FromHours(1));
        var entry = new DirEntry { Key = GoodBackup.Key, Value = claim.ToJson() };
        await _server.CallAsync(
            KvMethods.Apply,
            new()
            {
                Token = Management,
                Op = KvOp.Set,
                Entry = entry,
            }
        );
    }

    private async Task<GoTime> LastBackupAsync() =>
        (await _server.CallAsync(StatusMethods.AgentReport, new() { Token = Management })).LastBackup;

    private StoredBackupPlan PlanAt(string name) =>
        new() { Location = Path.Combine(_directory.FullName, name), Interval = "1h" };

    private async Task<RpcError?> SetPlanAsync(StoredBackupPlan plan, string token = Management) =>
        (await _server.TryAsync(SettingsMethods.SetBackupPlan, new() { Token = token, Plan = plan })).Error;

    private async Task<RpcResult<PublicRecoveryKey>> SetRecoveryKeyAsync(string key, string token = Management) =>
        await _server.TryAsync(SettingsMethods.SetRecoveryKey, new() { Token = token, PublicKey = key });

    private async Task<RpcError?> SetPausedAsync(bool isPaused, string token = Management) =>
        (await _server.TryAsync(SettingsMethods.SetBackupsPaused, new() { Token = token, Paused = isPaused })).Error;

    private async Task<RpcError?> SetPrefixesAsync(JournalPrefixes prefixes) =>
        (await _server.TryAsync(JournalMethods.SetPrefixes, new() { Token = Management, Prefixes = prefixes })).Error;

    private async Task<BackupSettings> BackupsAsync() =>
        (await _server.CallAsync(SettingsMethods.GetBackupPlan, new() { Token = Management })).Settings;

    private async Task<RpcResult<DnsTokenReply>> DnsTokenAsync(string token, ulong index = 0) =>
        await _server.TryAsync(
            SettingsMethods.GetDnsToken,
            new()
            {
                Token = token,
                Node = "c1",
                MinQueryIndex = index,
            }
        );

    private async Task<string> AgentAsync(string node) =>
        (await StoreAsync(new() { NodeIdentities = [new() { NodeName = node, Datacenter = "dc1" }] })).SecretID;

    private async Task<AclLink> PolicyAsync(string rules)
    {
        var policy = new AclPolicy { Name = $"policy-{++_policies}", Rules = rules };
        await _server.CallAsync(AclMethods.PolicySet, new() { Token = Management, Policy = policy });
        return new() { Name = policy.Name };
    }

    private async Task<AclToken> TokenAsync(string rules, string accessor = "") =>
        await StoreAsync(new() { AccessorID = accessor, Policies = [await PolicyAsync(rules)] });

    private Task<AclToken> StoreAsync(AclToken token) =>
        _server.CallAsync(
            AclMethods.TokenSet,
            new()
            {
                Token = Management,
                AclToken = token,
                Create = true,
            }
        );
}
