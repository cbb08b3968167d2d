using Praetor.Files;
using Praetor.Foundation.Storage;

namespace Praetor.Platform.Storage;

/// <summary>
/// The real disk. All files are under one directory and private to their owner: directories have mode 0700, and files
/// have 0600.
/// </summary>
public sealed class FileDisk : IDisk
{
    // The smallest unit that a disk writes as a whole.
    private const int SectorBytes = 512;

    private readonly string _root;
    private readonly SpareDescriptors _spares = new();

    /// <param name="root">The root directory. The first call of <c>CreateDirectory</c> creates it.</param>
    public FileDisk(string root)
    {
        ArgumentException.ThrowIfNullOrEmpty(root);
        _root = HostPath.MakeAbsoluteAsText(root);
    }

    public string Description => _root;

    public void CreateDirectory(string path) => Do("creating the directory", path, CreatePrivateDirectory);

    public bool FileExists(string path) => Do("examining", path, HostFile.Exists);

    public IReadOnlyList<string> List(string path) => Do("listing", path, ListNames);

    public IDiskFile OpenAppend(string path) =>
        Do("opening", path, full => new DiskFile(path, full, FileMode.OpenOrCreate, FileAccess.ReadWrite));

    public IDiskFile OpenRead(string path) =>
        Do("opening", path, full => new DiskFile(path, full, FileMode.Open, FileAccess.Read));

    public void Delete(string path) => Do("deleting", path, DeleteIfThere);

    public void DeleteDirectory(string path) => Do("deleting the directory", path, DeleteDirectoryIfThere);

    public void Rename(string source, string destination) =>
        Do($"renaming to {destination}", source, full => RenameOver(full, FullPath(destination)));

    public bool TryOverwrite(string path, ReadOnlyMemory<byte> content)
    {
        if (content.Length > SectorBytes || Do("examining", path, ReadWritableLength) != content.Length)
        {
            return false;
        }

        using var file = Do("opening", path, full => new DiskFile(path, full, FileMode.Open, FileAccess.Write));
        file.WriteAt(0, content.Span);
        return true;
    }

    public void SyncDirectory(string path) => Do("syncing the directory", path, DurableWrites.SyncDirectory);

    public IDisposable Lock(string path) => Do("locking", path, OpenLocked);

    /// <summary>Like <see cref="Lock"/>, but returns null if another process holds the lock.</summary>
    public IDisposable? TryLock(string path) => Do("locking", path, TryOpenLocked);

    private string FullPath(string path) => Path.Join(_root, path);

    private void Do(string what, string path, Action<string> work) =>
        Do(
            what,
            path,
            full =>
            {
                work(full);
                return true;
            }
        );

    private T Do<T>(string what, string path, Func<string, T> work)
    {
        var full = FullPath(path);
        try
        {
            return _spares.Do(() => work(full));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw DiskFailure.Create(what, full, failure);
        }
    }

    private FileStream OpenLocked(string full) =>
        TryOpenLocked(full)
        ?? throw new StorageException(
            $"locking {full}: another process is using the data directory {_root}. Stop that process, "
                + "or give this agent its own data directory"
        );

    private static FileStream? TryOpenLocked(string full)
    {
        try
        {
            return LockedFile.Open(full);
        }
        catch (IOException failure) when (DiskFailure.IsHeldByAnother(failure))
        {
            return null;
        }
    }

    private static void CreatePrivateDirectory(string full)
    {
        // Create each parent separately, because .NET applies the mode only to the last directory.
        if (Path.GetDirectoryName(full) is { } above && !Directory.Exists(above))
        {
            CreatePrivateDirectory(above);
        }

        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(full);
        }
        else
        {
            Directory.CreateDirectory(full, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }
    }

    private static string[] ListNames(string full)
    {
        try
        {
            return
            [
                .. new DirectoryInfo(full)
                    .EnumerateFileSystemInfos()
                    .Select(static it => it.Name)
                    .Order(StringComparer.Ordinal),
            ];
        }
        catch (DirectoryNotFoundException)
        {
            // Directory.Exists would also be false for a directory that cannot be examined.
            return [];
        }
    }

    private static void DeleteIfThere(string full)
    {
        try
        {
            File.Delete(full);
        }
        catch (DirectoryNotFoundException)
        {
            // The directory does not exist, so the file does not either.
        }
    }

    private static void DeleteDirectoryIfThere(string full)
    {
        if (Directory.Exists(full))
        {
            Directory.Delete(full, recursive: true);
        }
    }

    private static long? ReadWritableLength(string full) =>
        new FileInfo(full) is { Exists: true, IsReadOnly: false } file ? file.Length : null;

    private static void RenameOver(string from, string to)
    {
        if (Directory.Exists(from))
        {
            Directory.Move(from, to);
        }
        else
        {
            File.Move(from, to, overwrite: true);
        }
    }
}
