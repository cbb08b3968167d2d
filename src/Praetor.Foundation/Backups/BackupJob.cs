using System.Security.Cryptography;
using Praetor.Foundation.Archives;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;

namespace Praetor.Foundation.Backups;

/// <summary>Takes backups on a schedule. Both the leader and <c>snapshot agent</c> use this job.</summary>
/// <remarks>
/// <list type="number">
/// <item>The job removes the partial files that killed writers have left.</item>
/// <item>It streams the snapshot archive into the store, and encrypts it on the way if the cluster has that setting.</item>
/// <item>It reads the archive back and verifies the checksums. If that fails, it deletes the archive.</item>
/// <item>If the cluster has a recovery key, it writes and verifies the identity file in the same way.</item>
/// <item>It reports the backup.</item>
/// <item>It deletes the damaged backups that failed attempts have left.</item>
/// <item>Only then does it delete the oldest backups.</item>
/// </list>
/// </remarks>
/// <param name="plan">When to take backups, where to store them, and how many to keep.</param>
/// <param name="store">The storage that the plan names.</param>
/// <param name="source">Provides the snapshots, and receives the job's reports.</param>
/// <param name="time">The clock.</param>
public sealed class BackupJob(BackupPlan plan, IBackupStore store, IBackupSource source, TimeProvider time)
{
    // Every holder of the gossip key can change the keyring, and must not push out all older backups at once.
    // After this many early backups in a row, the job waits for a whole interval. A rotation by hand has three steps.
    private const int EarlyBackupsMax = 5;

    // The timeout for a store that is very slow without stalling. Enough for 10 GB, written and read at 6 MB/s.
    private static readonly TimeSpan AttemptMax = TimeSpan.FromHours(1);

    // The timeout for deleting an unverified backup. The deletion may delay a server's shutdown.
    private static readonly TimeSpan DeletionMax = TimeSpan.FromSeconds(5);

    // How often a waiting job compares the keys. One backup then usually covers all steps of `keyring -rotate`.
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(5);

    // The name of the last backup that this job has verified.
    private string? _verified;
    private volatile string _failure = "";

    /// <summary>Why the last attempt has failed; empty if it has succeeded. Any thread may read this.</summary>
    public string Failure => _failure;

    /// <summary>Returns the identity file for the snapshot with this SHA-256 hash, or null for no such file.</summary>
    public Func<byte[], byte[]?> SealIdentity { get; init; } = static _ => null;

    /// <summary>
    /// Returns the envelope for the next backup, or throws an <see cref="IOException"/>. Null for a job that does not
    /// encrypt its backups.
    /// </summary>
    public Func<AgeEnvelope>? CreateEnvelope { get; init; }

    /// <summary>Returns a hash of the cluster's keys. When the hash changes, the next backup is taken early.</summary>
    public Func<string> HashKeys { get; init; } = static () => "";

    /// <summary>
    /// Takes a backup whenever one is due, and retries after failures. The caller must ensure that only one job runs.
    /// </summary>
    /// <param name="last">The last good backup of any job; null if there is none.</param>
    /// <param name="failuresMax">The method returns after this many consecutive failures. 0 means no limit.</param>
    /// <param name="cancellationToken">Stops the job.</param>
    public async Task RunAsync(GoodBackup? last, int failuresMax, CancellationToken cancellationToken)
    {
        // Each attempt makes the leader write a snapshot, so a store that stays unavailable is retried only every five
        // minutes.
        var retries = new Backoff(
            TimeSpan.FromSeconds(1),
            TimeSpan.FromTicks(Math.Min(plan.Interval.Ticks, 5 * TimeSpan.TicksPerMinute))
        );
        var due = DueAfter(last);
        var early = 0;
        for (var failures = 0; failuresMax == 0 || failures < failuresMax; )
        {
            var isEarly = await WaitUntilAsync(due, early < EarlyBackupsMax ? last?.KeysHash : null, cancellationToken);
            early = isEarly ? early + 1 : 0;
            last = await TryBackUpAsync(abandonedBefore: DateTimeOffset.MaxValue, cancellationToken);
            failures = last is null ? failures + 1 : 0;
            due = last is null ? time.GetUtcNow() + retries.After(failures) : DueAfter(last);
        }
    }

    /// <summary>
    /// Takes one backup now, even if another job is running. On failure, it warns the source and returns null.
    /// </summary>
    public Task<GoodBackup?> TryBackUpAsync(CancellationToken cancellationToken) =>
        TryBackUpAsync(abandonedBefore: time.GetUtcNow() - AttemptMax, cancellationToken);

    private async Task<GoodBackup?> TryBackUpAsync(DateTimeOffset abandonedBefore, CancellationToken cancellationToken)
    {
        using var late = new CancellationTokenSource(AttemptMax, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        var began = time.GetUtcNow();
        var name = FormatName(began);
        var cause = "";
        var keysHash = HashKeys();

        // A failure to clean up must not stand in the way of a backup.
        await TryAsync(
            "Failed to remove unfinished backups",
            () => store.DeleteUnfinishedAsync(abandonedBefore, ended.Token)
        );
        if (!await TryAsync("The backup has failed", () => WriteAndVerifyAsync(name, ended.Token)))
        {
            _failure = cause;
            return null;
        }

        _failure = "";
        var good = new GoodBackup(plan.Place.GetAddress(name), began, plan.Interval) { KeysHash = keysHash };
        await TryAsync(
            $"The backup succeeded, but {GoodBackup.Key} could not be written",
            () => source.ReportAsync(good, ended.Token)
        );
        await TryAsync("Failed to remove old backups", () => DeleteOldestAsync(name, ended.Token));
        return good;

        async Task<bool> TryAsync(string effect, Func<Task> step)
        {
            try
            {
                await step();
                return true;
            }
            catch (Exception failure)
                when (failure is IOException or SnapshotArchiveException or OperationCanceledException)
            {
                cancellationToken.ThrowIfCancellationRequested();
                cause =
                    $"{plan.Place}: {(late.IsCancellationRequested ? "no end within an hour" : failure.Message.TrimEnd('.'))}";
                source.Warn($"{effect}: {cause}");
                return false;
            }
        }
    }

    /// <summary>
    /// Returns when the next backup is due. The last backup is ignored if it is in another location, if the
    /// encryption was turned on or off since, or if a wrong clock has dated it in the future.
    /// </summary>
    private DateTimeOffset DueAfter(GoodBackup? last) =>
        last is not null
        && last.Address == plan.Place.GetAddress(FormatName(last.Time))
        && last.Time <= time.GetUtcNow()
            ? last.Time + plan.Interval
            : time.GetUtcNow();

    private string FormatName(DateTimeOffset began) =>
        BackupName.Format(began, isEncrypted: CreateEnvelope is not null);

    /// <summary>Reads the wall clock once, so that setting it back does not delay the backup.</summary>
    /// <param name="keysHash">The wait ends early if the keys have another hash; null for a full wait.</param>
    /// <returns>Whether the wait has ended early.</returns>
    private async Task<bool> WaitUntilAsync(DateTimeOffset due, string? keysHash, CancellationToken cancellationToken)
    {
        for (var rest = due - time.GetUtcNow(); rest > TimeSpan.Zero; rest -= PauseMax)
        {
            await Task.Delay(rest < PauseMax ? rest : PauseMax, time, cancellationToken);
            if (keysHash is not null && keysHash != HashKeys())
            {
                return true;
            }
        }

        cancellationToken.ThrowIfCancellationRequested();
        return false;
    }

    private async Task WriteAndVerifyAsync(string name, CancellationToken cancellationToken)
    {
        byte[] hash = [];
        var envelope = CreateEnvelope?.Invoke();
        await store.WriteAsync(
            name,
            (output, ended) =>
                envelope is null
                    ? WritePlaintextAsync(output, ended)
                    : AgeEncryptingStream.EncryptAsync(envelope, output, it => WritePlaintextAsync(it, ended), ended),
            cancellationToken
        );
        try
        {
            await VerifyAsync(name, envelope, cancellationToken);
            if (SealIdentity(hash) is { } identity)
            {
                await WriteIdentityAsync(BackupName.FormatIdentityName(name), identity, cancellationToken);
            }
        }
        catch (Exception unverified)
            when (unverified is IOException or SnapshotArchiveException or OperationCanceledException)
        {
            // An unverified backup would count toward the retained backups and displace a good one. Delete it even if
            // the server has lost the leadership.
            using var late = new CancellationTokenSource(DeletionMax, time);
            try
            {
                await DeleteAsync(name, late.Token);
            }
            catch (Exception kept) when (kept is IOException or OperationCanceledException)
            {
                source.Warn(
                    $"{plan.Place.GetAddress(name)} could not be verified, and removing it failed: {kept.Message}"
                );
            }

            throw;
        }

        async Task WritePlaintextAsync(Stream output, CancellationToken ended) =>
            hash = await WriteAndHashAsync(output, ended);
    }

    /// <summary>Hashes what it writes, because an attacker could replace the archive before it is read back.</summary>
    private async Task<byte[]> WriteAndHashAsync(Stream output, CancellationToken cancellationToken)
    {
        using var sum = SHA256.Create();
        await using (var summed = new CryptoStream(output, sum, CryptoStreamMode.Write, leaveOpen: true))
        {
            await source.WriteArchiveAsync(summed, cancellationToken);
        }

        return sum.Hash!; // Not null: disposing the stream has completed the hash.
    }

    private async Task WriteIdentityAsync(string name, byte[] content, CancellationToken cancellationToken)
    {
        await store.WriteAsync(name, (output, ended) => output.WriteAsync(content, ended).AsTask(), cancellationToken);
        var stored = await store.ReadAsync(
            name,
            file => SHA256.HashDataAsync(new StallLimitedStream(file, time), cancellationToken).AsTask(),
            cancellationToken
        );
        if (!stored.AsSpan().SequenceEqual(SHA256.HashData(content)))
        {
            throw new IOException($"{name} differs from what was written");
        }
    }

    /// <summary>Deletes the identity file first, because no later attempt would find it without its snapshot.</summary>
    private async Task DeleteAsync(string name, CancellationToken cancellationToken)
    {
        await store.DeleteAsync(BackupName.FormatIdentityName(name), cancellationToken);
        await store.DeleteAsync(name, cancellationToken);
    }

    /// <param name="envelope">Null for a backup that is not encrypted.</param>
    private async Task VerifyAsync(string name, AgeEnvelope? envelope, CancellationToken cancellationToken) =>
        await store.ReadAsync(
            name,
            async file =>
            {
                await using var stored = new StallLimitedStream(file, time);
                await using var decrypted = envelope is null
                    ? null
                    : await AgeReader.OpenAsync(
                        stored,
                        header =>
                            header.AsSpan().SequenceEqual(envelope.Header)
                                ? envelope.FileKey
                                : throw new SnapshotArchiveException("the header differs from what was written"),
                        allowsPlaintext: false,
                        cancellationToken
                    );
                return await SnapshotArchive.ReadAsync(
                    decrypted ?? stored,
                    Stream.Null,
                    long.MaxValue,
                    cancellationToken
                );
            },
            cancellationToken
        );

    /// <summary>
    /// Deletes the backups beyond the retention count. Backups dated after the new one are neither deleted nor counted,
    /// because they would displace all correctly dated backups.
    /// </summary>
    private async Task DeleteOldestAsync(string newest, CancellationToken cancellationToken)
    {
        if (plan.Retain == 0)
        {
            return;
        }

        var names = (await store.ListAsync(cancellationToken))
            .Select(static file => file.Name)
            .ToHashSet(StringComparer.Ordinal);
        var isLater = names
            .Where(name => name != newest && BackupName.ParseTime(name) is not null)
            .ToLookup(name => string.CompareOrdinal(name, newest) > 0);
        if (isLater[true].Any(name => BackupName.ParseTime(name) > time.GetUtcNow()))
        {
            source.Warn(
                $"{plan.Place} has backups with a time in the future. A restore would treat them as the newest backups. "
                    + "Check the clocks, and remove those backups"
            );
        }

        var kept = 1;
        var mayBeDamaged = true;
        foreach (var name in isLater[false].OrderDescending(StringComparer.Ordinal))
        {
            var isEncrypted = BackupName.IsEncrypted(name);
            if (kept >= plan.Retain)
            {
                await DeleteAsync(name, cancellationToken);
            }
            else if (isEncrypted && !names.Contains(BackupName.FormatIdentityName(name)))
            {
                // Only its writer could verify this backup, and has not finished. It stays, but displaces no other.
            }
            else if (mayBeDamaged && !isEncrypted && name != _verified && await IsDamagedAsync(name, cancellationToken))
            {
                await DeleteAsync(name, cancellationToken);
            }
            else
            {
                // Failed attempts leave damaged backups only after the last good one.
                mayBeDamaged = false;
                kept++;
            }
        }

        _verified = newest;
    }

    private async Task<bool> IsDamagedAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            await VerifyAsync(name, envelope: null, cancellationToken);
            return false;
        }
        catch (SnapshotArchiveException damage)
        {
            source.Warn($"{plan.Place.GetAddress(name)} is damaged, and is removed: {damage.Message}");
            return true;
        }
    }
}

/// <summary>
/// Connects a <see cref="BackupJob"/> to its cluster, either inside the leader or through an agent's HTTP API. Its
/// methods throw <see cref="IOException"/> when they fail.
/// </summary>
public interface IBackupSource
{
    /// <summary>Writes an archive of the newest state.</summary>
    Task WriteArchiveAsync(Stream output, CancellationToken cancellationToken);

    /// <summary>Logs the backup, and writes it to <see cref="GoodBackup.Key"/>.</summary>
    Task ReportAsync(GoodBackup backup, CancellationToken cancellationToken);

    /// <summary>Logs a step that has failed: what is not done, where, and why.</summary>
    void Warn(string failure);
}
