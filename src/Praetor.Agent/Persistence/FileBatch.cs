using Microsoft.Extensions.Logging;
using Praetor.Foundation.Storage;

namespace Praetor.Agent.Persistence;

/// <summary>
/// Works like <see cref="ReplacedFile"/> for several files, with fewer waits for the disk. After a crash, each file is
/// completely old or completely new. After a failure, all files are rolled back. Use an instance for only one commit.
/// </summary>
/// <param name="lengthMax">In bytes. A longer file is invalid, and is not restored after a failure.</param>
internal sealed partial class FileBatch(IDisk disk, int lengthMax, ILogger logger)
{
    private readonly OrderedDictionary<string, string> _directoryByPath = new(StringComparer.Ordinal);
    private readonly Stack<(string Path, byte[]? Before)> _renamed = [];

    /// <param name="files">
    /// Directories become durable in the order in which they appear. If a path appears twice, the last content wins.
    /// </param>
    /// <exception cref="StorageException">The disk fails.</exception>
    public async ValueTask CommitAsync(IEnumerable<(string Path, byte[] Content)> files)
    {
        try
        {
            // 1. Start the write-back of all files, so that the disk writes them together.
            foreach (var (path, content) in files)
            {
                _directoryByPath[path] = path[..path.LastIndexOf('/')];
                using var file = ReplacedFile.CreateTemporary(disk, path);
                file.Append(content);
                file.StartWriteBack();
            }

            // 2. Reopen and sync each file. Keeping them open could use up the file descriptors that the Raft log
            // needs. Linux 4.17 and later report a failed write-back to the first sync, even on a descriptor that was
            // opened later.
            foreach (var path in _directoryByPath.Keys)
            {
                using var file = disk.OpenAppend(ReplacedFile.GetTemporaryPath(path));
                await file.SyncAsync();
            }

            // 3. Rename the files, with one sync for each directory.
            foreach (var directory in _directoryByPath.GroupBy(static it => it.Value, StringComparer.Ordinal))
            {
                foreach (var (path, _) in directory)
                {
                    Rename(path);
                }

                disk.SyncDirectory(directory.Key);
            }
        }
        catch (StorageException)
        {
            await UndoAsync();
            throw;
        }
    }

    /// <summary>The content of an existing file; null if it is too long.</summary>
    public static byte[]? Read(IDisk disk, string path, int lengthMax)
    {
        using var file = disk.OpenRead(path);
        if (file.Length > lengthMax)
        {
            return null;
        }

        var bytes = new byte[file.Length];
        Array.Resize(ref bytes, file.ReadAt(0, bytes));
        return bytes;
    }

    private void Rename(string path)
    {
        var before = disk.FileExists(path) ? Read(disk, path, lengthMax) : null;
        disk.Rename(ReplacedFile.GetTemporaryPath(path), path);
        _renamed.Push((path, before));
    }

    private async ValueTask UndoAsync()
    {
        try
        {
            foreach (var path in _directoryByPath.Keys)
            {
                disk.Delete(ReplacedFile.GetTemporaryPath(path));
            }
        }
        catch (StorageException)
        {
            // Temporary files only take space, and the next start deletes them.
        }

        foreach (var (path, before) in _renamed)
        {
            try
            {
                await RestoreAsync(path, before);
            }
            catch (StorageException broken)
            {
                // The other files may still be restored.
                LogNotRestored(logger, path, broken.Message);
            }
        }
    }

    private async ValueTask RestoreAsync(string path, byte[]? before)
    {
        if (before is null)
        {
            disk.Delete(path);
            disk.SyncDirectory(_directoryByPath[path]);
        }
        else
        {
            await ReplacedFile.WriteAsync(disk, path, before);
        }
    }

    [LoggerMessage(
        LogLevel.Error,
        "Failed to undo a write. The next start may load a definition that was rejected: file={File} error={Fault}"
    )]
    private static partial void LogNotRestored(ILogger logger, string file, string fault);
}
