namespace Praetor.Foundation.Storage;

/// <summary>
/// The file operations that a durable log and its snapshots need, under one root directory. Platform has the real
/// implementation and the test kit has a simulated one. Both pass the same contract tests.
/// </summary>
/// <remarks>
/// <para>Paths are relative to the root and use '/' as the separator. The root is the empty string.</para>
/// <para>
/// Durability must be requested. Written data survives a crash once a later <see cref="IDiskFile.SyncAsync"/> has
/// completed. A creation, rename or deletion survives a crash once <see cref="SyncDirectory"/> has returned for its
/// directory. Without that call, a crash keeps the directory changes in order up to some point, and loses the rest.
/// </para>
/// <para>
/// Every I/O failure is a <see cref="StorageException"/> that names the operation and the file. Calls may block, so a
/// component with a deadline makes them from a dedicated thread. An <see cref="IDisk"/> is thread-safe. An
/// <see cref="IDiskFile"/> allows one writer and any number of concurrent readers.
/// </para>
/// </remarks>
public interface IDisk
{
    /// <summary>Where the root is, for error texts and logs.</summary>
    string Description { get; }

    /// <summary>Creates a directory and its parents with mode 0700. Existing directories are not changed.</summary>
    void CreateDirectory(string path);

    /// <summary>Whether the file exists. Returns false for a directory.</summary>
    /// <exception cref="StorageException">The path cannot be examined, so the file may exist.</exception>
    bool FileExists(string path);

    /// <summary>
    /// Lists the names of the files and subdirectories in ordinal order. Returns an empty list if the directory is
    /// missing.
    /// </summary>
    IReadOnlyList<string> List(string path);

    /// <summary>
    /// Opens a file for appending and reading, and creates it with mode 0600 if needed. A new name is durable only
    /// after <see cref="SyncDirectory"/>.
    /// </summary>
    IDiskFile OpenAppend(string path);

    /// <summary>Opens an existing file to read from.</summary>
    /// <exception cref="StorageException">
    /// The file cannot be opened, for example because it does not exist (<see cref="StorageException.IsMissing"/>).
    /// </exception>
    IDiskFile OpenRead(string path);

    /// <summary>
    /// Removes a file. Readers that have it open can continue to read. A missing file is not an error.
    /// </summary>
    void Delete(string path);

    /// <summary>Removes a directory recursively. A missing directory is not an error.</summary>
    void DeleteDirectory(string path);

    /// <summary>
    /// Renames a file or directory atomically, even if the host crashes. An existing target file is replaced.
    /// </summary>
    /// <remarks>
    /// Close the target and the directory's files first. Otherwise the rename fails on Windows
    /// (<see cref="StorageException.IsInUse"/>).
    /// </remarks>
    void Rename(string source, string destination);

    /// <summary>
    /// Replaces a file's content without a new file, if a crash would then leave either the old or the new content. The
    /// change is not synced. If the result is false, nothing has changed, and the caller renames a new file instead.
    /// </summary>
    bool TryOverwrite(string path, ReadOnlyMemory<byte> content) => false;

    /// <summary>Makes the creations, renames and removals in a directory durable.</summary>
    void SyncDirectory(string path);

    /// <summary>
    /// Takes a lock file that no other process (and no other caller in this one) can take until it is disposed; the
    /// operating system releases it when the process ends, in whatever way.
    /// </summary>
    /// <exception cref="StorageException">The file is already locked.</exception>
    IDisposable Lock(string path);
}

/// <summary>An open file of an <see cref="IDisk"/>.</summary>
public interface IDiskFile : IDisposable
{
    /// <summary>The path it was opened by.</summary>
    string Path { get; }

    /// <summary>The length in bytes, including appended data that is not synced yet.</summary>
    long Length { get; }

    /// <summary>
    /// Appends bytes, which readers see immediately. A crash may lose any of the unsynced bytes, not only the last
    /// ones.
    /// </summary>
    /// <exception cref="StorageException">
    /// The disk is full, or broken. Some of the bytes may be in the file then.
    /// </exception>
    void Append(ReadOnlySpan<byte> bytes);

    /// <summary>
    /// Preallocates the file with zeros up to a length, as far as space allows. Appends overwrite the zeros, so their
    /// syncs need not change the file size or allocate blocks. <see cref="Length"/> does not change, but the remaining
    /// zeros may count as content after the file is reopened.
    /// </summary>
    /// <exception cref="StorageException">The disk is broken.</exception>
    void Reserve(long length);

    /// <summary>Reads at an offset; returns fewer bytes than asked for only at the end of the file.</summary>
    int ReadAt(long offset, Span<byte> buffer);

    /// <summary>
    /// Shortens the file. The length must not exceed the current length. A crash before the next sync may undo the
    /// change.
    /// </summary>
    void Truncate(long length);

    /// <summary>
    /// A hint that a sync follows: the disk may begin to write, while the caller appends to other files. Promises
    /// nothing.
    /// </summary>
    void StartWriteBack() { }

    /// <summary>
    /// Completes when all that was appended or truncated before is durable. The real one is fdatasync and blocks its
    /// caller; the simulated one may take virtual time.
    /// </summary>
    /// <exception cref="StorageException">
    /// The sync failed. The operating system may have dropped the data and cleared the error. Do not retry. Stop the
    /// process.
    /// </exception>
    ValueTask SyncAsync();
}
