using System.Security.Cryptography;
using System.Text;
using Praetor.Foundation.Archives;
using Praetor.Foundation.Backups;
using Praetor.TestKit.Fuzzing;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Foundation.Tests.Backups;

/// <summary>
/// Goal: no good backup is removed for a bad one, and none is missed or taken twice. Method: a store in memory, in
/// simulated time.
/// </summary>
public sealed class BackupJobTests : IBackupStore, IBackupSource
{
    private static readonly BackupPlan Plan = new(
        new BackupPlace { DirectoryPath = "/backups" },
        TimeSpan.FromHours(1),
        Retain: 2
    );

    private readonly SimWorld _world = new(1);
    private readonly SortedList<string, byte[]> _files = new(StringComparer.Ordinal);
    private readonly List<double> _goodAtMinutes = [];
    private readonly List<string> _warnings = [];
    private Func<bool> _isAway = static () => false;
    private bool _stallsInReading;
    private Func<bool> _damages = static () => false;
    private Func<byte[], byte[]?> _sealIdentity = static _ => null;
    private Func<AgeEnvelope>? _createEnvelope;
    private Func<string> _hashKeys = static () => "";

    [Fact]
    public void Newest_backups_and_all_other_files_are_kept()
    {
        _files["consul-1.snap"] = [];

        Run(minutes: 200);

        Assert.Equal([0, 60, 120, 180], _goodAtMinutes);
        Assert.Equal([NameAt(120), NameAt(180), "consul-1.snap"], _files.Keys);
        Assert.Empty(_warnings);
    }

    [Fact]
    public void Identity_file_is_made_for_its_snapshot_and_deleted_with_it()
    {
        _sealIdentity = static hash => hash;

        Run(minutes: 130);

        Assert.Equal([NameAt(60), $"{NameAt(60)}.identity", NameAt(120), $"{NameAt(120)}.identity"], _files.Keys);
        Assert.Equal(SHA256.HashData(_files[NameAt(120)]), _files[$"{NameAt(120)}.identity"]);
    }

    [Fact]
    public void Backup_fails_if_the_store_damages_its_identity_file()
    {
        _sealIdentity = static hash => hash;
        _damages = () => _files.Count == 1;

        Run(minutes: 1);

        Assert.Empty(_goodAtMinutes);
        Assert.Empty(_files);
    }

    [Fact]
    public void Encryption_starts_at_once_and_retain_counts_both_kinds()
    {
        Run(minutes: 70);
        Encrypt();

        Run(
            minutes: 10,
            new GoodBackup($"/backups/{NameAt(60)}", DateTimeOffset.UnixEpoch.AddMinutes(60), Plan.Interval)
        );

        Assert.Equal([NameAt(60), $"{NameAt(70)}.age", $"{NameAt(70)}.age.identity"], _files.Keys);
        Assert.Empty(_warnings);
    }

    /// <summary>A leader that is killed between the two files of a backup leaves such a file.</summary>
    [Fact]
    public void Encrypted_backup_without_its_identity_file_displaces_no_backup()
    {
        Encrypt();
        Run(minutes: 10);
        _files[$"{NameAt(5)}.age"] = [];

        Run(minutes: 10);
        Assert.Equal(
            [$"{NameAt(0)}.age", $"{NameAt(5)}.age", $"{NameAt(10)}.age"],
            _files.Keys.Where(BackupName.IsEncrypted)
        );

        Run(minutes: 10);
        Assert.Equal([$"{NameAt(10)}.age", $"{NameAt(20)}.age"], _files.Keys.Where(BackupName.IsEncrypted));
        Assert.Empty(_warnings);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Encrypted_backup_fails_and_leaves_nothing_without_a_key_or_after_damage(bool hasKey)
    {
        Encrypt();
        _createEnvelope = hasKey ? CreateEnvelope : static () => throw new IOException("no key");
        _damages = () => hasKey;

        Run(minutes: 1);

        Assert.Empty(_goodAtMinutes);
        Assert.Empty(_files);
        Assert.Matches(hasKey ? "truncated or damaged" : "no key", _warnings[0]);
    }

    [Fact]
    public void Key_rotation_triggers_one_extra_backup()
    {
        _hashKeys = () => _world.Now < TimeSpan.FromMinutes(10) ? "old" : "new";

        Run(minutes: 100);

        Assert.Equal([0, 10, 70], _goodAtMinutes);
    }

    [Fact]
    public void Endless_rotations_trigger_only_five_backups_in_a_row()
    {
        _hashKeys = () => NameAt((int)_world.Now.TotalMinutes);

        Run(minutes: 100);

        Assert.Equal([0, 1, 2, 3, 4, 5, 65, 66, 67, 68, 69, 70], _goodAtMinutes);
    }

    [Fact]
    public void Damaged_backup_is_deleted_and_replaces_no_older_backup()
    {
        _damages = () => _goodAtMinutes.Count == 2;

        Run(minutes: 200);

        Assert.Equal([NameAt(0), NameAt(60)], _files.Keys);
        Assert.All(
            _warnings,
            static warning => Assert.StartsWith("The backup has failed: /backups/: ", warning, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Failure_is_kept_until_a_backup_succeeds() =>
        _world.Run(
            async () =>
            {
                var job = new BackupJob(Plan, this, this, _world);
                _isAway = static () => true;
                await job.TryBackUpAsync(CancellationToken.None);
                Assert.StartsWith("/backups/: ", job.Failure, StringComparison.Ordinal);

                _isAway = static () => false;
                await job.TryBackUpAsync(CancellationToken.None);
                Assert.Empty(job.Failure);
            },
            TimeSpan.FromDays(1)
        );

    [Fact]
    public void Backup_is_deleted_if_the_job_ends_before_it_is_verified()
    {
        _stallsInReading = true;

        Run(minutes: 5);

        Assert.Empty(_files);
    }

    [Fact]
    public void Unreachable_store_is_retried_at_least_every_five_minutes()
    {
        _isAway = () => _world.Now < TimeSpan.FromMinutes(30);

        Run(minutes: 50);

        Assert.InRange(Assert.Single(_goodAtMinutes), 30, 35);
        Assert.InRange(_warnings.Count, 10, 15);
    }

    [Fact]
    public void Job_returns_after_its_limit_of_failures()
    {
        _isAway = static () => true;

        _world.Run(
            () => new BackupJob(Plan, this, this, _world).RunAsync(null, failuresMax: 3, CancellationToken.None),
            TimeSpan.FromMinutes(1)
        );

        Assert.Equal(3, _warnings.Count);
    }

    [Theory]
    [InlineData("/backups/", 0, 60)]
    [InlineData("/elsewhere/", 0, 0)]
    [InlineData("/backups/", 600, 0)]
    public void New_leader_delays_its_first_backup_only_if_the_same_location_has_a_recent_backup(
        string directory,
        int takenAtMinute,
        double first
    )
    {
        Run(
            minutes: 61,
            new GoodBackup(
                directory + NameAt(takenAtMinute),
                DateTimeOffset.UnixEpoch.AddMinutes(takenAtMinute),
                Plan.Interval
            )
        );

        Assert.Equal(first, _goodAtMinutes[0]);
    }

    [Fact]
    public void Damaged_backups_of_an_earlier_job_do_not_count_for_the_retention()
    {
        Run(minutes: 30);
        (_files[NameAt(10)], _files[NameAt(20)]) = (_files[NameAt(0)][..^9], []);

        Run(minutes: 1);

        Assert.Equal([NameAt(0), NameAt(30)], _files.Keys);
    }

    [Fact]
    public void Backups_with_future_times_do_not_count_for_the_retention_and_cause_a_warning()
    {
        (_files[NameAt(500)], _files[NameAt(600)]) = ([], []);

        Run(minutes: 61);

        Assert.Equal([NameAt(0), NameAt(60), NameAt(500), NameAt(600)], _files.Keys);
        Assert.Contains("in the future", _warnings[0], StringComparison.Ordinal);
    }

    [Fact]
    [FuzzTarget(typeof(GoodBackup))]
    public void Decoder_survives_damaged_values_of_the_key()
    {
        var backup = new GoodBackup("s3://a/b", DateTimeOffset.UnixEpoch, Plan.Interval) { KeysHash = "ab" };
        Assert.Equal(backup, GoodBackup.FromJson(backup.ToJson()));

        DecoderFuzz.RunTexts(
            [Encoding.UTF8.GetString(backup.ToJson())],
            static text => GoodBackup.FromJson(Encoding.UTF8.GetBytes(text)) is not null
        );
    }

    Task<IReadOnlyList<StoredFile>> IBackupStore.ListAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<StoredFile>>([
            .. _files.Select(static it => new StoredFile(it.Key, it.Value.Length)),
        ]);

    async Task IBackupStore.WriteAsync(
        string name,
        Func<Stream, CancellationToken, Task> write,
        CancellationToken cancellationToken
    )
    {
        using var content = _isAway() ? throw new IOException("away") : new MemoryStream();
        await write(content, cancellationToken);
        _files[name] = _damages() ? content.ToArray()[..^9] : content.ToArray();
    }

    async Task<T> IBackupStore.ReadAsync<T>(
        string name,
        Func<Stream, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        await Task.Delay(_stallsInReading ? Timeout.InfiniteTimeSpan : TimeSpan.Zero, _world, cancellationToken);
        return await read(new MemoryStream(_files[name]));
    }

    Task IBackupStore.DeleteAsync(string name, CancellationToken cancellationToken) =>
        Task.FromResult(_files.Remove(name));

    Task IBackupStore.DeleteUnfinishedAsync(DateTimeOffset begunBefore, CancellationToken cancellationToken) =>
        Task.CompletedTask;

    Task IBackupSource.WriteArchiveAsync(Stream output, CancellationToken cancellationToken) =>
        SnapshotArchive.WriteAsync("{}"u8.ToArray(), new MemoryStream([1, 2, 3]), 3, output, cancellationToken);

    Task IBackupSource.ReportAsync(GoodBackup backup, CancellationToken cancellationToken)
    {
        _goodAtMinutes.Add(_world.Now.TotalMinutes);
        return Task.CompletedTask;
    }

    void IBackupSource.Warn(string failure) => _warnings.Add(failure);

    private static string NameAt(int minute) => BackupName.Format(DateTimeOffset.UnixEpoch.AddMinutes(minute));

    private static AgeEnvelope CreateEnvelope() =>
        new([.. "age-encryption.org/v1\n--- mac\n"u8], new byte[16], new byte[16]);

    private void Encrypt()
    {
        _createEnvelope = CreateEnvelope;
        _sealIdentity = static hash => hash;
    }

    private void Run(int minutes, GoodBackup? last = null) =>
        _world.Run(
            async () =>
            {
                using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(minutes), _world);
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
                    new BackupJob(Plan, this, this, _world)
                    {
                        SealIdentity = _sealIdentity,
                        HashKeys = _hashKeys,
                        CreateEnvelope = _createEnvelope,
                    }.RunAsync(last, 0, stop.Token)
                );
            },
            TimeSpan.FromDays(1)
        );
}
