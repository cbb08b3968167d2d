using System.Text.Json;
using Praetor.Consensus.Core;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Snapshots;

/// <summary>
/// Stores snapshots in Consul's layout. Each has a directory named term-index-milliseconds, with meta.json and
/// state.bin. The directory's name ends in .tmp until both files are durable, and it is then renamed atomically.
/// </summary>
internal sealed class SnapshotStore(IDisk disk, string raftDirectory, int retained)
{
    private const string Unfinished = ".tmp";
    private readonly string _directory = $"{raftDirectory}/snapshots";

    // Guards the deletion of old snapshots: this server's own and a leader's may be complete at the same time.
    private readonly Lock _pruning = new();

    // Written by FindNewest only, before others use the store.
    private readonly SortedSet<string> _damaged = new(StringComparer.Ordinal);

    private int _begun;
    private volatile string? _unreadable;

    /// <summary>Whether a reader has found the newest snapshot damaged or missing, so that another is needed.</summary>
    public bool IsNewestDamaged => _unreadable is { } id && id == (List() is [var newest, ..] ? newest.Id : "");

    /// <summary>Creates the directory and deletes unfinished snapshots. Called once at startup.</summary>
    public void Prepare()
    {
        disk.CreateDirectory(_directory);
        foreach (var name in disk.List(_directory).Where(name => name.EndsWith(Unfinished, StringComparison.Ordinal)))
        {
            disk.DeleteDirectory($"{_directory}/{name}");
        }

        disk.SyncDirectory(_directory);
    }

    /// <summary>
    /// Returns the newest snapshot whose checksum is valid, or null. Damaged snapshots are no longer listed, and are
    /// deleted after the next snapshot. Called once at startup.
    /// </summary>
    /// <param name="skipped">Receives a description of each skipped item.</param>
    /// <exception cref="StorageException">The disk fails.</exception>
    public SnapshotMeta? FindNewest(List<string> skipped)
    {
        foreach (var name in disk.List(_directory).Where(name => !HasMeta(name)))
        {
            skipped.Add($"{disk.Description}/{_directory}/{name} is not a snapshot");
        }

        foreach (var name in disk.List(_directory).Where(name => HasMeta(name) && TryReadMeta(name) is null))
        {
            _damaged.Add(name);
            skipped.Add($"{disk.Description}/{MetaPath(name)} is damaged");
        }

        foreach (var meta in List())
        {
            if (IsWhole(meta))
            {
                return meta;
            }

            _damaged.Add(meta.Id);
            skipped.Add($"{disk.Description}/{StatePath(meta)} does not match the size and checksum in meta.json");
        }

        return null;
    }

    /// <summary>
    /// Returns the newest snapshot, or null. Unlike <see cref="FindNewest"/>, this never falls back to an older one,
    /// because Consul has no durable index that would reveal a loss.
    /// </summary>
    /// <exception cref="InvalidDataException">A snapshot is damaged, or has an unknown format.</exception>
    public SnapshotMeta? RequireNewest()
    {
        var all = List();
        var known = all.Where(static it =>
            it is { Version: 1, Checksum: not null }
            && it.Id.StartsWith($"{it.Term}-{it.Index}-", StringComparison.Ordinal)
        );
        var damaged = disk.List(_directory)
            .Where(name => !name.EndsWith(Unfinished, StringComparison.Ordinal))
            .Where(name => char.IsAsciiDigit(name[0]) || HasMeta(name))
            .Except(known.Select(static it => it.Id))
            .FirstOrDefault();
        if (damaged is not null)
        {
            throw new InvalidDataException($"{MetaPath(damaged)} is missing, is damaged or has an unknown format");
        }

        if (all is not [var newest, ..])
        {
            return null;
        }

        return IsWhole(newest)
            ? newest
            : throw new InvalidDataException($"{StatePath(newest)} does not match the size and checksum in meta.json");
    }

    /// <summary>The complete snapshots, the newest first.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public IReadOnlyList<SnapshotMeta> List() =>
        [
            .. disk.List(_directory)
                .Where(name => !name.EndsWith(Unfinished, StringComparison.Ordinal) && !_damaged.Contains(name))
                .Select(TryReadMeta)
                .OfType<SnapshotMeta>()
                .OrderByDescending(meta => meta.Term)
                .ThenByDescending(meta => meta.Index)
                .ThenByDescending(meta => meta.Id, StringComparer.Ordinal),
        ];

    /// <summary>
    /// Begins a snapshot; nothing of it is seen by others until <see cref="SnapshotWriter.Publish"/>.
    /// </summary>
    public SnapshotWriter Create(SnapshotMark mark, DateTimeOffset now)
    {
        var id = SnapshotMeta.NewId(mark, now);

        // The counter distinguishes uploads that start in the same millisecond, which have the same ID at first.
        var temporary = $"{_directory}/{id}-{Interlocked.Increment(ref _begun)}{Unfinished}";
        disk.CreateDirectory(temporary);
        return new SnapshotWriter(disk, this, temporary, id, mark);
    }

    /// <summary>Atomically renames a durable snapshot to its final name.</summary>
    public void Publish(string temporary, string id)
    {
        disk.Rename(temporary, $"{_directory}/{id}");
        disk.SyncDirectory(_directory);
    }

    /// <summary>Opens a snapshot's state to read.</summary>
    public Stream Open(SnapshotMeta meta) => new StateReadStream(disk.OpenRead(StatePath(meta)));

    /// <summary>
    /// Opens a snapshot's state for a follower or a backup, which would give damaged bytes a new, valid checksum. If
    /// the file is damaged, the stream throws a <see cref="StorageException"/> instead of returning its last bytes.
    /// </summary>
    public Stream OpenVerified(SnapshotMeta meta)
    {
        var file = disk.OpenRead(StatePath(meta));
        return new StateReadStream(
            file,
            checksum =>
            {
                if (!Matches(meta, file.Length, checksum))
                {
                    _unreadable = meta.Id;
                    throw new StorageException(
                        $"{disk.Description}/{StatePath(meta)} does not match its checksum. The server will take a new snapshot. Check the disk"
                    );
                }
            }
        );
    }

    /// <summary>Returns the newest snapshot, without verifying its checksum.</summary>
    /// <exception cref="StorageException">There is no snapshot, or the disk fails.</exception>
    public SnapshotMeta FindToSend()
    {
        if (List() is [var newest, ..])
        {
            return newest;
        }

        _unreadable = "";
        throw new StorageException("no snapshots found. The server will take a new snapshot");
    }

    private static bool Matches(SnapshotMeta meta, long size, Crc64 checksum) =>
        size == meta.Size && (meta.Checksum is null || meta.Checksum == checksum.Value);

    /// <summary>Deletes a snapshot that must not be used.</summary>
    private void Delete(SnapshotMeta snapshot)
    {
        // Rename first, so that a crash cannot leave a partial snapshot that looks complete (regression: seed 2810).
        var unfinished = $"{_directory}/{snapshot.Id}{Unfinished}";
        disk.DeleteDirectory(unfinished);
        disk.Rename($"{_directory}/{snapshot.Id}", unfinished);
        disk.SyncDirectory(_directory);
        disk.DeleteDirectory(unfinished);
    }

    /// <summary>
    /// Deletes damaged snapshots, snapshots beyond the retention count, and restores that the newest snapshot
    /// contradicts.
    /// </summary>
    public void Prune()
    {
        lock (_pruning)
        {
            PruneLocked();
        }
    }

    private void PruneLocked()
    {
        foreach (var damaged in _damaged)
        {
            disk.DeleteDirectory($"{_directory}/{damaged}");
        }

        var all = List();
        var lost = all.Where(meta => meta.Term < all[0].Term && meta.Index >= all[0].Index).ToList();
        foreach (var old in lost.Concat(all.Except(lost).Skip(retained)))
        {
            try
            {
                Delete(old);
            }
            catch (StorageException failure) when (failure.IsInUse)
            {
                // A follower or a client still reads it. It is deleted after the next snapshot.
            }
        }
    }

    // If the directory is a mount point, it contains lost+found, which only root may search.
    private bool HasMeta(string name) => name != "lost+found" && disk.FileExists(MetaPath(name));

    private string MetaPath(string name) => $"{_directory}/{name}/meta.json";

    private string StatePath(SnapshotMeta meta) => $"{_directory}/{meta.Id}/state.bin";

    /// <returns>Null where there is no snapshot of that name, or its meta.json is damaged.</returns>
    private SnapshotMeta? TryReadMeta(string name)
    {
        if (!HasMeta(name))
        {
            return null;
        }

        try
        {
            using var file = disk.OpenRead(MetaPath(name));
            var bytes = new byte[(int)Math.Min(file.Length, SnapshotMeta.JsonBytesMax)];
            var read = file.ReadAt(0, bytes);
            return SnapshotMeta.FromJson(bytes.AsMemory(0, read)) with { Id = name };
        }
        catch (JsonException)
        {
            return null;
        }
        catch (StorageException gone) when (gone.IsMissing)
        {
            return null; // Deleted during the read.
        }
    }

    private bool IsWhole(SnapshotMeta meta)
    {
        if (!disk.FileExists(StatePath(meta)))
        {
            return false;
        }

        using var state = Open(meta);
        var checksum = new Crc64();
        var buffer = new byte[256 << 10];
        var size = 0L;
        for (int read; (read = state.Read(buffer)) > 0; size += read)
        {
            checksum.Append(buffer.AsSpan(0, read));
        }

        return Matches(meta, size, checksum);
    }
}

/// <summary>
/// A snapshot being written: first the state, through <see cref="State"/>, then <see cref="CompleteAsync"/>.
/// </summary>
internal sealed class SnapshotWriter : IStagedSnapshot, IDisposable
{
    private readonly IDisk _disk;
    private readonly SnapshotStore _store;
    private readonly string _temporary;
    private string _id;
    private SnapshotMark _mark;
    private readonly IDiskFile _file;
    private readonly Crc64 _checksum = new();
    private bool _isComplete;

    internal SnapshotWriter(IDisk disk, SnapshotStore store, string temporary, string id, SnapshotMark mark)
    {
        (_disk, _store, _temporary, _id, _mark) = (disk, store, temporary, id, mark);
        _file = disk.OpenAppend($"{_temporary}/state.bin");
        State = new StateWriteStream(_file, _checksum);
    }

    /// <summary>Takes the state's bytes.</summary>
    public Stream State { get; }

    /// <summary>Opens what was written so far.</summary>
    public Stream OpenWritten()
    {
        State.Flush();
        return new StateReadStream(_disk.OpenRead($"{_temporary}/state.bin"));
    }

    /// <summary>Syncs and publishes a local snapshot, and then prunes old snapshots.</summary>
    public async ValueTask<SnapshotMeta> CompleteAsync()
    {
        var meta = await StageAsync();
        Publish();
        _store.Prune();
        return meta;
    }

    /// <summary>
    /// Like <see cref="StageAsync()"/>, for a snapshot whose index and term were unknown when it was created.
    /// </summary>
    public ValueTask<SnapshotMeta> StageAsync(SnapshotMark mark, DateTimeOffset now)
    {
        (_mark, _id) = (mark, SnapshotMeta.NewId(mark, now));
        return StageAsync();
    }

    /// <summary>Makes the snapshot durable under its temporary name.</summary>
    public async ValueTask<SnapshotMeta> StageAsync()
    {
        State.Flush();
        await _file.SyncAsync();
        var meta = new SnapshotMeta
        {
            Id = _id,
            Index = _mark.Index,
            Term = _mark.Term,
            Configuration = _mark.Configuration,
            ConfigurationIndex = _mark.ConfigurationIndex,
            Size = _file.Length,
            Checksum = _checksum.Value,
        };
        // Windows cannot rename a directory that contains an open file.
        _file.Dispose();
        using (var file = _disk.OpenAppend($"{_temporary}/meta.json"))
        {
            file.Append(meta.ToJson());
            await file.SyncAsync();
        }

        _disk.SyncDirectory(_temporary);
        return meta;
    }

    public void Publish()
    {
        _store.Publish(_temporary, _id);
        _isComplete = true;
    }

    /// <summary>Closes the file, and deletes a snapshot that is not complete.</summary>
    public void Dispose()
    {
        State.Dispose();
        _file.Dispose();
        if (!_isComplete)
        {
            _disk.DeleteDirectory(_temporary);
        }
    }
}
