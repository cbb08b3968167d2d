using Praetor.Files;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Storage;
using Praetor.Platform.Loops;
using Praetor.Platform.Storage;

namespace Praetor.Platform.ObjectStores;

/// <summary>Stores backups in a local directory. Only their owner can read them.</summary>
/// <remarks>
/// A call to the file system cannot be cancelled, and on a network mount it can block forever. So each operation runs
/// on its own thread, and the caller abandons an operation that hangs. The next operation waits for the abandoned one,
/// so that such threads do not add up.
/// </remarks>
internal sealed class DirectoryStore(string directory) : IBackupStore
{
    private const string Unfinished = ".unfinished";

    // Gzip reads and writes 8 KiB at a time, and each call that reaches the file costs a thread switch.
    private const int BufferBytes = 64 * 1024;

    // A cancelled write gets this time to delete its unfinished file. It can delay the shutdown of a server.
    private static readonly TimeSpan CleanupTimeMax = TimeSpan.FromSeconds(2);

    // Completes when the thread of the last operation is done. It never fails.
    private Task _lastOperation = Task.CompletedTask;

    /// <summary>
    /// The timeout for listing, opening and deleting. The transfer of a file's content may take as long as the caller
    /// allows.
    /// </summary>
    internal TimeSpan ResponseTimeMax { get; init; } = TimeSpan.FromSeconds(30);

    private string ResolvedPath => HostPath.ResolveParents(directory);

    public Task<IReadOnlyList<StoredFile>> ListAsync(CancellationToken cancellationToken) =>
        WithFilesAsync(
            (_, _) =>
                // .NET reports a file as missing if its name is not valid UTF-8.
                Task.FromResult<IReadOnlyList<StoredFile>>([
                    .. new DirectoryInfo(ResolvedPath)
                        .EnumerateFiles()
                        .Where(static it => it.Exists)
                        .Select(static it => new StoredFile(it.Name, it.Length)),
                ]),
            cancellationToken
        );

    public Task WriteAsync(
        string name,
        Func<Stream, CancellationToken, Task> write,
        CancellationToken cancellationToken
    ) =>
        WithFilesAsync(
            async (opened, abandoned) =>
            {
                var disk = new FileDisk(ResolvedPath);
                disk.CreateDirectory("");
                try
                {
                    await using (var file = CreatePrivately(name + Unfinished))
                    {
                        opened();
                        await write(file, abandoned);
                        await file.FlushAsync(abandoned);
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
            },
            cancellationToken
        );

    public Task<T> ReadAsync<T>(string name, Func<Stream, Task<T>> read, CancellationToken cancellationToken) =>
        WithFilesAsync(
            async (opened, abandoned) =>
            {
                await using var file = HostFile.Open(Path.Combine(directory, name), new() { BufferSize = BufferBytes });
                opened();
                abandoned.ThrowIfCancellationRequested();
                return await read(file);
            },
            cancellationToken
        );

    public Task DeleteAsync(string name, CancellationToken cancellationToken) =>
        WithFilesAsync(
            (_, _) =>
            {
                new FileDisk(ResolvedPath).Delete(name);
                return Task.FromResult(name);
            },
            cancellationToken
        );

    public async Task DeleteUnfinishedAsync(DateTimeOffset begunBefore, CancellationToken cancellationToken)
    {
        var exists = await WithFilesAsync((_, _) => Task.FromResult(Directory.Exists(ResolvedPath)), cancellationToken);
        foreach (var (name, _) in exists ? await ListAsync(cancellationToken) : [])
        {
            if (
                name.EndsWith(Unfinished, StringComparison.Ordinal)
                && BackupName.ParseAnyFileTime(name[..^Unfinished.Length]) < begunBefore
            )
            {
                await DeleteAsync(name, cancellationToken);
            }
        }
    }

    /// <summary>
    /// Creates and opens the file in one step. Another user with write access to the directory could otherwise
    /// substitute a file.
    /// </summary>
    private FileStream CreatePrivately(string name)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.Write,
            BufferSize = BufferBytes,
        };
        return HostFile.Open(Path.Combine(directory, name), options.WithMode(FileModes.Private));
    }

    /// <summary>
    /// Runs an operation on its own thread, and converts every file system failure to an <c>IOException</c>.
    /// </summary>
    /// <param name="work">Calls its first argument when it has opened a file, which ends the timeout.</param>
    /// <param name="cancellationToken">Abandons the operation.</param>
    private async Task<T> WithFilesAsync<T>(
        Func<Action, CancellationToken, Task<T>> work,
        CancellationToken cancellationToken
    )
    {
        using var abandoned = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var opened = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        T? result = default;
        try
        {
            await _lastOperation.WaitAsync(ResponseTimeMax, cancellationToken);
            var running = new DedicatedThreads().RunAsync(
                "backup",
                async token => result = await work(opened.SetResult, token),
                abandoned.Token
            );
            _lastOperation = Task.WhenAny(running);
            await Task.WhenAny(opened.Task, running).WaitAsync(ResponseTimeMax, cancellationToken);
            await running.WaitAsync(cancellationToken);
            return result!; // The operation has set it.
        }
        catch (TimeoutException late)
        {
            abandoned.Cancel();
            throw new IOException("the directory does not respond; check its disk or its network mount", late);
        }
        catch (OperationCanceledException)
        {
            abandoned.Cancel();
            await Task.WhenAny(_lastOperation, Task.Delay(CleanupTimeMax, CancellationToken.None));
            throw;
        }
        catch (Exception failure) when (failure is StorageException or UnauthorizedAccessException)
        {
            throw new IOException(failure.Message, failure);
        }
    }
}
