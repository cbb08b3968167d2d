using Praetor.Files;

namespace Praetor.Platform.Files;

/// <summary>
/// A directory whose files any HTTP client may read. No path can escape from it, not even through a symbolic link.
/// </summary>
/// <param name="root">The directory to serve.</param>
public sealed class ServedDirectory(string root)
{
    // Far above any file of a web UI. It keeps a misplaced log or device from filling the memory.
    private const long SizeMax = 64 * 1024 * 1024;

    private readonly string _root =
        Path.TrimEndingDirectorySeparator(HostPath.MakeAbsolute(root)) + Path.DirectorySeparatorChar;

    /// <summary>The content of a file; null if there is none that may be read.</summary>
    /// <param name="name">The relative path from the request.</param>
    /// <param name="cancellationToken">Cancelled when the client disconnects.</param>
    public async ValueTask<byte[]?> ReadAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            var path = HostPath.MakeAbsoluteAsText(_root + name);
            var file = new FileInfo(path);
            if (!path.StartsWith(_root, StringComparison.Ordinal) || !IsServed(file))
            {
                return null;
            }

            // Named pipes and devices have length 0. Opening one could block the thread for ever.
            return file.Length == 0 ? [] : await HostFile.ReadAllBytesAsync(path, cancellationToken);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null;
        }
    }

    private bool IsServed(FileInfo file)
    {
        for (FileSystemInfo? part = file; part is not null && part.FullName.Length > _root.Length; part = Parent(part))
        {
            if (part.LinkTarget is not null)
            {
                return false;
            }
        }

        return file.Exists && file.Length <= SizeMax;
    }

    private static DirectoryInfo? Parent(FileSystemInfo part) =>
        part is FileInfo file ? file.Directory : ((DirectoryInfo)part).Parent;
}
