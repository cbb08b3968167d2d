namespace Praetor.Platform.Files;

/// <summary>
/// A folder whose files everybody may read by HTTP. No path leads out of it, also not through a symbolic link.
/// </summary>
/// <param name="root">The folder.</param>
public sealed class ServedFolder(string root)
{
    // Far above any file of a console: a log or a device that was put there by mistake does not fill the memory.
    private const long SizeMax = 64 * 1024 * 1024;

    private readonly string _root =
        Path.TrimEndingDirectorySeparator(Path.GetFullPath(root)) + Path.DirectorySeparatorChar;

    /// <summary>The content of a file; null if there is none that may be read.</summary>
    /// <param name="name">Its path in the folder, from a request.</param>
    /// <param name="cancellationToken">The client disconnected.</param>
    public async ValueTask<byte[]?> ReadAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            var path = Path.GetFullPath(_root + name);
            var file = new FileInfo(path);
            if (!path.StartsWith(_root, StringComparison.Ordinal) || !IsServed(file))
            {
                return null;
            }

            // Named pipes and devices have length 0. Opening one could block the thread for ever.
            return file.Length == 0 ? [] : await File.ReadAllBytesAsync(path, cancellationToken);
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
