using Praetor.Foundation.Backups;
using Praetor.Foundation.Storage;
using Praetor.Platform.Storage;

namespace Praetor.Platform.ObjectStores;

/// <summary>Keeps backups in a folder of this machine, which only their owner can read.</summary>
internal sealed class FolderStore(string folder) : IBackupStore
{
    private const string Unfinished = ".unfinished";

    public Task<IReadOnlyList<StoredFile>> ListAsync(CancellationToken cancellationToken) =>
        WithFilesAsync(() =>
            // To .NET a file does not exist if its name is no UTF-8.
            Task.FromResult<IReadOnlyList<StoredFile>>([
                .. new DirectoryInfo(folder)
                    .EnumerateFiles()
                    .Where(static it => it.Exists)
                    .Select(static it => new StoredFile(it.Name, it.Length)),
            ])
        );

    public Task WriteAsync(
        string name,
        Func<Stream, CancellationToken, Task> write,
        CancellationToken cancellationToken
    ) =>
        WithFilesAsync(async () =>
        {
            var disk = new FileDisk(folder);
            disk.CreateDirectory("");
            try
            {
                await using (var file = CreatePrivately(name + Unfinished))
                {
                    await write(file, cancellationToken);
                    await file.FlushAsync(cancellationToken);
                    // The stream's own sync does not report a failure.
                    DurableWrites.SyncFile(file.SafeFileHandle);
                }

                disk.Rename(name + Unfinished, name);
                disk.SyncDirectory("");
                return name;
            }
            finally
            {
                disk.Delete(name + Unfinished);
            }
        });

    public Task<T> ReadAsync<T>(string name, Func<Stream, Task<T>> read, CancellationToken cancellationToken) =>
        WithFilesAsync(async () =>
        {
            await using var file = File.OpenRead(Path.Combine(folder, name));
            return await read(file);
        });

    public Task DeleteAsync(string name, CancellationToken cancellationToken) =>
        WithFilesAsync(() =>
        {
            new FileDisk(folder).Delete(name);
            return Task.FromResult(name);
        });

    public async Task DeleteUnfinishedAsync(DateTimeOffset begunBefore, CancellationToken cancellationToken)
    {
        foreach (var (name, _) in Directory.Exists(folder) ? await ListAsync(cancellationToken) : [])
        {
            if (
                name.EndsWith(Unfinished, StringComparison.Ordinal)
                && BackupName.TimeOf(name[..^Unfinished.Length]) < begunBefore
            )
            {
                await DeleteAsync(name, cancellationToken);
            }
        }
    }

    /// <summary>In one step: another user who may write the folder could otherwise put a file of theirs in its place.</summary>
    private FileStream CreatePrivately(string name)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        return new FileStream(Path.Combine(folder, name), options.WithMode(FileModes.Private));
    }

    /// <summary>Gives every failure of the file system the type that the seam promises.</summary>
    private static async Task<T> WithFilesAsync<T>(Func<Task<T>> work)
    {
        try
        {
            return await work();
        }
        catch (Exception failure) when (failure is StorageException or UnauthorizedAccessException)
        {
            throw new IOException(failure.Message, failure);
        }
    }
}
