namespace Praetor.Foundation.Backups;

/// <summary>
/// Stores backups by name in a directory or under a bucket prefix. Platform implements it. Every I/O failure is an
/// <see cref="IOException"/> whose message contains no secret. Not thread-safe.
/// </summary>
public interface IBackupStore
{
    /// <summary>Lists all complete files in any order, including files that are not backups.</summary>
    Task<IReadOnlyList<StoredFile>> ListAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Streams the output of <c>write</c> to the store. The name appears only after the whole file is durable.
    /// </summary>
    Task WriteAsync(string name, Func<Stream, CancellationToken, Task> write, CancellationToken cancellationToken);

    /// <summary>Lets the function read a file from the store itself, and returns its result.</summary>
    Task<T> ReadAsync<T>(string name, Func<Stream, Task<T>> read, CancellationToken cancellationToken);

    /// <summary>Deletes a file. A missing file is not an error.</summary>
    Task DeleteAsync(string name, CancellationToken cancellationToken);

    /// <summary>
    /// Removes the parts of backups whose writers were killed, or could not reach the store any more.
    /// </summary>
    /// <param name="begunBefore">Compared with the time in the name. A later backup may still be in progress.</param>
    Task DeleteUnfinishedAsync(DateTimeOffset begunBefore, CancellationToken cancellationToken);
}

/// <summary>A file of an <see cref="IBackupStore"/>.</summary>
/// <param name="Name">The name without the directory or prefix.</param>
/// <param name="Size">Its length in bytes.</param>
public sealed record StoredFile(string Name, long Size);
