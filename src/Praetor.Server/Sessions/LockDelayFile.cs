using System.Buffers.Binary;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Storage;

namespace Praetor.Server.Sessions;

/// <summary>
/// Saves the running lock delays before each snapshot, because a restart does not replay the log entries that started
/// them. The snapshot itself cannot contain them, because it has Consul's format. Only the apply loop calls this class.
/// </summary>
/// <remarks>
/// Each record is the hash of a key, followed by the end of its delay in UTC ticks, both in little-endian order. A failure
/// is only logged, because the server must still start and take the snapshots that free disk space.
/// </remarks>
internal sealed partial class LockDelayFile(LockDelays delays, IDisk disk, ILogger<LockDelayFile> logger)
{
    /// <summary>The file exists only if a delay was running at the last snapshot.</summary>
    public const string Path = "raft/lock-delays.bin";

    private const int HashBytes = 16;
    private const int RecordBytes = HashBytes + sizeof(long);

    /// <summary>Captures the running delays, and returns the function that saves them from any thread.</summary>
    public Func<ValueTask> Capture()
    {
        var running = delays.ListRunning();
        return () => ReplaceAsync(running);
    }

    /// <summary>Resumes the saved delays that have not ended.</summary>
    public void Load()
    {
        try
        {
            if (!disk.FileExists(Path))
            {
                return;
            }

            using var file = disk.OpenRead(Path);
            Span<byte> record = stackalloc byte[RecordBytes];
            for (var offset = 0L; file.ReadAt(offset, record) == RecordBytes; offset += RecordBytes)
            {
                var ticks = BinaryPrimitives.ReadInt64LittleEndian(record[HashBytes..]);
                var end = new DateTimeOffset(Math.Clamp(ticks, 0, DateTimeOffset.MaxValue.Ticks), TimeSpan.Zero);
                delays.Resume(BinaryPrimitives.ReadUInt128LittleEndian(record), end);
            }
        }
        catch (StorageException failure)
        {
            LogNotLoaded(logger, failure.Message);
        }
    }

    private async ValueTask ReplaceAsync(List<(UInt128 Hash, DateTimeOffset End)> running)
    {
        try
        {
            if (running.Count > 0)
            {
                await ReplacedFile.WriteAsync(disk, Path, Encode(running));
            }
            else if (disk.FileExists(Path))
            {
                disk.Delete(Path);
            }
        }
        catch (StorageException failure)
        {
            LogNotSaved(logger, failure.Message);
        }
    }

    private static byte[] Encode(List<(UInt128 Hash, DateTimeOffset End)> running)
    {
        var bytes = new byte[running.Count * RecordBytes];
        var rest = bytes.AsSpan();
        foreach (var (hash, end) in running)
        {
            BinaryPrimitives.WriteUInt128LittleEndian(rest, hash);
            BinaryPrimitives.WriteInt64LittleEndian(rest[HashBytes..], end.UtcTicks);
            rest = rest[RecordBytes..];
        }

        return bytes;
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The running lock delays were not saved, so a restart within the next minute cancels them: error={Error}"
    )]
    private static partial void LogNotSaved(ILogger logger, string error);

    [LoggerMessage(
        LogLevel.Warning,
        "The saved lock delays cannot be read, so this server does not enforce them: error={Error}"
    )]
    private static partial void LogNotLoaded(ILogger logger, string error);
}
