using System.Buffers;
using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Wire;
using Praetor.Model.Journal;

namespace Praetor.Server.Journal;

/// <summary>
/// Stores the journal as a <see cref="SavedJournal"/> in msgpack, followed by its SHA-256. A failure loses only history
/// and is just logged, because the server must still start and take the snapshots that free disk space.
/// </summary>
internal sealed partial class JournalFile(IDisk disk, ILogger<JournalFile> logger)
{
    /// <summary>
    /// The file is next to the Raft log whose indexes it uses, so that an operator removes both together.
    /// </summary>
    public const string Path = "raft/journal.bin";

    // This limit exceeds the file size at the highest journal.max_size_mb.
    private const int BytesMax = 1 << 30;

    /// <summary>Null deletes the file.</summary>
    public async ValueTask ReplaceAsync(SavedJournal? journal)
    {
        try
        {
            if (journal is not null)
            {
                var output = new ArrayBufferWriter<byte>((int)WireRecords.GetLength(journal) + SHA256.HashSizeInBytes);
                WireRecords.Encode(journal, output);
                output.Write(SHA256.HashData(output.WrittenSpan));
                await ReplacedFile.WriteAsync(disk, Path, output.WrittenMemory);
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

    /// <summary>Null if there is no file that can be used.</summary>
    public SavedJournal? Load()
    {
        try
        {
            using var file = disk.OpenRead(Path);
            var bytes = new byte[Math.Clamp(file.Length, SHA256.HashSizeInBytes, BytesMax)];
            file.ReadAt(0, bytes);
            var content = bytes.AsSpan(..^SHA256.HashSizeInBytes);
            return bytes.AsSpan().EndsWith(SHA256.HashData(content))
                ? WireRecords.Decode<SavedJournal>(content)
                : throw new StorageException($"{Path} has a wrong checksum");
        }
        catch (Exception failure) when (failure is StorageException or WireFormatException)
        {
            if (failure is not StorageException { IsMissing: true })
            {
                LogNotLoaded(logger, failure.Message);
            }

            return null;
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The journal was not saved, so a restart before the next snapshot loses its events: error={Error}"
    )]
    private static partial void LogNotSaved(ILogger logger, string error);

    [LoggerMessage(
        LogLevel.Warning,
        "The journal cannot be read, so the server starts with an empty journal: error={Error}"
    )]
    private static partial void LogNotLoaded(ILogger logger, string error);
}
