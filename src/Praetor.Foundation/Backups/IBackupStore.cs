namespace Praetor.Foundation.Backups;

/// <summary>
/// A folder or a prefix of a bucket that keeps backups, by their names. Real in Platform. Every failure of the
/// environment is an <see cref="IOException"/> whose message has no secret. One caller at a time.
/// </summary>
public interface IBackupStore
{
    /// <summary>The whole files that it has, also those that are no backups, in any order.</summary>
    Task<IReadOnlyList<StoredFile>> ListAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Stores what the function writes, as it is written. The name appears, durably, only when all of it is stored.
    /// </summary>
    Task WriteAsync(string name, Func<Stream, CancellationToken, Task> write, CancellationToken cancellationToken);

    /// <summary>Lets the function read a file from the store itself, and returns its result.</summary>
    Task<T> ReadAsync<T>(string name, Func<Stream, Task<T>> read, CancellationToken cancellationToken);

    /// <summary>A missing file is no error.</summary>
    Task DeleteAsync(string name, CancellationToken cancellationToken);

    /// <summary>
    /// Removes the parts of backups whose writers were killed, or could not reach the store any more.
    /// </summary>
    /// <param name="begunBefore">By the time in the name. A later backup may still have its writer.</param>
    Task DeleteUnfinishedAsync(DateTimeOffset begunBefore, CancellationToken cancellationToken);
}

/// <summary>A file of an <see cref="IBackupStore"/>.</summary>
/// <param name="Name">Without the folder or prefix.</param>
/// <param name="Size">Its length in bytes.</param>
public sealed record StoredFile(string Name, long Size);
