using Microsoft.Extensions.Logging;
using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Consensus.Snapshots;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Conversion;

/// <summary>
/// Converts the Raft store of a Consul server before a <see cref="RaftNode"/> opens the directory. The caller holds the
/// lock of the data directory. See docs/decisions/0017-converting-consuls-data.md.
/// </summary>
/// <remarks>
/// 1. Lock Consul's store, as Consul does.
/// 2. Load the snapshot and apply every entry to a scratch state. This step writes nothing.
/// 3. Write the new log to a staging directory, and read it back as a start would. Copy Consul's files there.
/// 4. Commit the conversion, and replace Consul's store (<see cref="ConversionFiles"/>).
/// </remarks>
public sealed partial class ConsulConversion(
    IDisk disk,
    RaftOptions options,
    TimeProvider time,
    Random random,
    ILogger<ConsulConversion> logger
)
{
    private const string Guide = "docs/howto/move-from-consul.md";

    // Bounds the memory of a write. Each write costs one sync.
    private const int WriteBytesMax = 2 << 20;
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(2);

    private readonly ConversionFiles _files = new(disk, options.DirectoryPath);
    private readonly string _place = $"{disk.Description}/{options.DirectoryPath}";

    /// <summary>Whether the directory has Consul's store or an interrupted conversion.</summary>
    public bool IsNeeded => _files.HasConsulStore || _files.IsCommitted;

    /// <param name="createScratch">Creates an empty state machine that throws if the server could not use the data.</param>
    /// <param name="cancellationToken">Abandons a conversion that is not committed yet.</param>
    /// <exception cref="StorageException">The conversion has failed. The message says what to do.</exception>
    public async ValueTask RunAsync(Func<IStateMachine> createScratch, CancellationToken cancellationToken)
    {
        if (!IsNeeded)
        {
            return;
        }

        if (!_files.IsCommitted && _files.HasOwnLog)
        {
            throw new StorageException(
                $"{_place} has the Raft logs of both Praetor and Consul, because Consul was started on Praetor's data. "
                    + "Nothing was changed. To continue with Praetor's data, move only raft.db and wal out of that "
                    + $"directory. First read \"If a directory has both logs\" in {Guide}"
            );
        }

        var began = time.GetTimestamp();
        LogConverting(logger, _place);
        try
        {
            using var held = LockStore();
            if (!_files.IsCommitted)
            {
                await PrepareAndCommitAsync(createScratch, cancellationToken);
            }

            _files.Finish();
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            // Foreign data can make the state machine throw anything. The process exits with this error.
            throw Explain(failure);
        }

        var seconds = time.GetElapsedTime(began).TotalSeconds;
        LogConverted(logger, seconds, _files.Backup);
    }

    /// <summary>Keeps Consul from starting on Praetor's log, which Consul would silently ignore.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public void CreateGuard()
    {
        try
        {
            _files.CreateGuard();
        }
        catch (StorageException full) when (full.IsFull)
        {
            // A server with a full disk must be able to start.
            LogNoGuard(logger, full.Message);
        }
    }

    private IDisposable? LockStore()
    {
        var held = disk.FileExists(_files.StorePath) ? disk.Lock(_files.StorePath) : null;
        if (!OperatingSystem.IsWindows())
        {
            return held;
        }

        // On Windows, the lock would keep this process from reading and moving the file too.
        held?.Dispose();
        return null;
    }

    private async ValueTask PrepareAndCommitAsync(
        Func<IStateMachine> createScratch,
        CancellationToken cancellationToken
    )
    {
        if (_files.Validate() is { } fault)
        {
            throw new InvalidDataException(fault);
        }

        using var file = disk.OpenRead(_files.StorePath);
        var store = new ConsulStore(disk, file);
        var snapshot = RunTrial(store, createScratch(), cancellationToken);
        try
        {
            disk.DeleteDirectory(_files.Staging);
            await StageLogAsync(store, snapshot?.ToMark() ?? SnapshotMark.None, cancellationToken);
            LogCopying(logger);
            await _files.StageBackupAsync(snapshot?.Id, cancellationToken);
            cancellationToken.ThrowIfCancellationRequested();
            await _files.CommitAsync();
        }
        finally
        {
            // Give the space back to Consul.
            if (!_files.IsCommitted)
            {
                disk.DeleteDirectory(_files.Staging);
            }
        }
    }

    /// <returns>The snapshot that the log continues, if there is one.</returns>
    private SnapshotMeta? RunTrial(ConsulStore store, IStateMachine scratch, CancellationToken cancellationToken)
    {
        var snapshots = new SnapshotStore(disk, options.DirectoryPath, options.SnapshotsRetained);
        var snapshot = snapshots.RequireNewest();
        if (snapshot is not null)
        {
            using var state = snapshots.Open(snapshot);
            scratch.Restore(state, snapshot.Index);
        }

        var mark = snapshot?.ToMark() ?? SnapshotMark.None;
        var peers = mark.Configuration;
        foreach (var entry in ReportProgress(store.ReadAfter(mark), "checking", cancellationToken))
        {
            if (entry.Type == LogEntryType.Configuration)
            {
                peers = ConfigurationCodec.Decode(entry.Data.Span);
            }
            else if (entry.Type == LogEntryType.Command)
            {
                scratch.Apply(entry);
                scratch.BatchApplied(entry.Index);
            }
        }

        RaftNode.RejectChangedId(peers, options, _place);
        return snapshot;
    }

    private async ValueTask StageLogAsync(ConsulStore store, SnapshotMark snapshot, CancellationToken cancellationToken)
    {
        var segments = SegmentedLog.GetDirectory(_files.Staging);
        disk.CreateDirectory(segments);
        var staged = new RaftDiskOptions
        {
            DirectoryPath = _files.Staging,
            SegmentBytes = options.SegmentBytes,
            SnapshotsRetained = options.SnapshotsRetained,
            Salt = (uint)random.NextInt64(1, 1L + uint.MaxValue),
        };
        var durable = new DurableIndexFile(disk, _files.Staging);
        using var log = new SegmentedLog(disk, staged, durable, new RecoveredSegments(), snapshot.Term);
        var write = new LogWrite(0) { State = store.ReadState() };
        write.Operations.Add(new LogOperation.Reset(snapshot.Index, snapshot.Term));
        var last = snapshot.Index;
        var bytes = 0;
        foreach (var entry in ReportProgress(store.ReadAfter(snapshot), "writing", cancellationToken))
        {
            write.Operations.Add(new LogOperation.Append(entry));
            last = entry.Index;
            bytes += LogRecord.ComputeSize(entry);
            if (bytes >= WriteBytesMax)
            {
                await log.WriteAsync([write]);
                write = new LogWrite(0);
                bytes = 0;
            }
        }

        await log.WriteAsync([write]);
        await durable.SaveAsync();
        var written = SegmentRecovery.Read(disk, segments);
        if (written.First != snapshot.Index.Next || written.Last != last)
        {
            throw new InvalidDataException($"the new log in {segments} cannot be read back");
        }
    }

    private IEnumerable<LogEntry> ReportProgress(
        IEnumerable<LogEntry> entries,
        string step,
        CancellationToken cancellationToken
    )
    {
        var reported = time.GetTimestamp();
        var bytes = 0L;
        foreach (var entry in entries)
        {
            cancellationToken.ThrowIfCancellationRequested();
            bytes += LogRecord.ComputeSize(entry);
            if (time.GetElapsedTime(reported) >= ProgressInterval)
            {
                reported = time.GetTimestamp();
                var megabytes = bytes >> 20;
                LogProgress(logger, step, entry.Index.Value, megabytes);
            }

            yield return entry;
        }
    }

    private StorageException Explain(Exception failure)
    {
        var cause =
            failure is OutOfMemoryException
                ? "the server has too little memory. Raise its memory limit"
                : failure.Message.TrimEnd('.');
        var state = _files.IsCommitted
            ? "Consul no longer starts on this directory. Remove the cause, and start Praetor again to finish"
            : "Consul's Raft data is unchanged. Do not start Consul if a file is damaged or missing, "
                + "because Consul can then run without acknowledged writes";
        return new StorageException(
            $"Cannot convert Consul's Raft data in {_place}: {cause}. {state}. See \"If the conversion fails\" in {Guide}",
            failure
        );
    }
}
