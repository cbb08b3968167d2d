using Praetor.Foundation.Files;
using Praetor.Foundation.Limits;

namespace Praetor.Files;

/// <summary>
/// Replaces the methods of <see cref="File"/> that read or open a file, so that a path means the same file as in other
/// programs. See <see cref="HostPath.ResolveParents"/>. The methods throw the same exceptions as .NET's.
/// </summary>
public static class HostFile
{
    /// <summary>Reads a user's text file. See <see cref="UserInput"/>.</summary>
    public static string ReadAllText(string path)
    {
        using var file = OpenRead(path);
        return UserInput.ReadText(file, path);
    }

    /// <inheritdoc cref="ReadAllText"/>
    public static async Task<string> ReadAllTextAsync(string path, CancellationToken cancellationToken)
    {
        await using var file = OpenRead(path);
        var bytes = await UserInput.ReadBytesAsync(file, path, SizeLimits.Files.FileBytes, cancellationToken);
        return UserInput.ToText(bytes, path);
    }

    /// <summary>
    /// Reads a file of the operating system, such as <c>/etc/passwd</c>. Invalid bytes are replaced, because one line in
    /// an old encoding must not make the other lines unusable.
    /// </summary>
    public static string ReadSystemText(string path) => File.ReadAllText(HostPath.ResolveParents(path));

    /// <summary>Reads a file that is not text, and that has no size limit.</summary>
    public static byte[] ReadAllBytes(string path) => File.ReadAllBytes(HostPath.ResolveParents(path));

    /// <inheritdoc cref="ReadAllBytes"/>
    public static Task<byte[]> ReadAllBytesAsync(string path, CancellationToken cancellationToken) =>
        File.ReadAllBytesAsync(HostPath.ResolveParents(path), cancellationToken);

    public static FileStream OpenRead(string path) => File.OpenRead(HostPath.ResolveParents(path));

    /// <summary>
    /// Creates a directory and its missing parents with the mode, less the umask. .NET would give the parents the mode
    /// 0777.
    /// </summary>
    public static void CreateDirectory(string path, UnixFileMode mode)
    {
        var directory = new DirectoryInfo(HostPath.ResolveParents(path));
        if (OperatingSystem.IsWindows())
        {
            directory.Create();
        }
        else if (directory is { Exists: false, Parent: { } parent })
        {
            CreateDirectory(parent.FullName, mode);
            Directory.CreateDirectory(directory.FullName, mode);
        }
    }

    public static FileStream Open(string path, FileStreamOptions options) =>
        new(HostPath.ResolveParents(path), options);

    /// <summary>
    /// Whether the path names something other than a directory, which includes a broken link.
    /// <see cref="File.Exists"/> also returns false if it cannot tell, so an agent would start without its saved state.
    /// </summary>
    /// <exception cref="UnauthorizedAccessException">A directory in the path may not be searched.</exception>
    /// <exception cref="IOException">The path cannot be examined for another reason.</exception>
    public static bool Exists(string path) =>
        // For a missing file, .NET sets all attributes, including Directory.
        !new FileInfo(HostPath.ResolveParents(path)).Attributes.HasFlag(FileAttributes.Directory);
}
