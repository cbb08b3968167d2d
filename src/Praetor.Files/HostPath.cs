using System.ComponentModel;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Unicode;
using Microsoft.Win32.SafeHandles;

namespace Praetor.Files;

/// <summary>
/// Resolves paths as the kernel does. .NET removes <c>link/..</c> as text, and joins a relative link to the path by
/// which it was reached, so it can arrive at another file.
/// </summary>
public static partial class HostPath
{
    // PATH_MAX of Linux, which is above that of macOS.
    private const int PathBytesMax = 4096;

    // ENOENT.
    private const int NoEntry = 2;

    /// <summary>
    /// Creates a hard link, replacing any file with that name. It copies the file if linking is not possible.
    /// </summary>
    /// <exception cref="IOException">Both linking and copying have failed.</exception>
    public static void LinkOrCopy(string existing, string name)
    {
        File.Delete(name);
        if (OperatingSystem.IsWindows() || Link(existing, name) != 0)
        {
            File.Copy(existing, name);
        }
    }

    /// <summary>
    /// The absolute path without symbolic links, <c>.</c> and <c>..</c>, as the kernel resolves them.
    /// </summary>
    /// <exception cref="IOException">
    /// A part of the path does not exist, may not be searched, or is not UTF-8.
    /// </exception>
    public static string Resolve(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            var full = Path.GetFullPath(path);
            return Path.GetDirectoryName(full) is not { } directory ? full
                : File.ResolveLinkTarget(full, returnFinalTarget: false) is { } target ? Resolve(target.FullName)
                : Path.Combine(Resolve(directory), Path.GetFileName(full));
        }

        var resolved = new byte[PathBytesMax];
        if (RealPath(path, resolved) == 0)
        {
            var cause = new Win32Exception(Marshal.GetLastPInvokeError());
            var message = $"lstat {path}: {cause.Message.ToLowerInvariant()}";
            throw cause.NativeErrorCode == NoEntry
                ? new DirectoryNotFoundException(message, cause)
                : new IOException(message, cause);
        }

        // With replacement characters the result would name another file.
        var bytes = resolved.AsSpan(0, Array.IndexOf(resolved, (byte)0));
        return Utf8.IsValid(bytes)
            ? Encoding.UTF8.GetString(bytes)
            : throw new IOException($"{path} resolves to a name that is not valid UTF-8");
    }

    /// <summary>
    /// Lets the kernel resolve a path up to its last <c>..</c>, so that .NET can open the result. The rest of the
    /// path need not exist, and its links stay in the result because their targets may change.
    /// </summary>
    /// <exception cref="IOException">The part up to the last <c>..</c> cannot be resolved.</exception>
    public static string ResolveParents(string path)
    {
        if (path.Length == 0)
        {
            // This is the kernel's error. .NET would throw an ArgumentException, which no caller expects.
            throw new FileNotFoundException("open : no such file or directory");
        }

        var at = $"{path}/".LastIndexOf("/../", StringComparison.Ordinal);
        return at < 0 || OperatingSystem.IsWindows() ? path : Resolve(path[..(at + 3)]) + path[(at + 3)..];
    }

    /// <summary>Returns an absolute path to the same file, which need not exist.</summary>
    /// <inheritdoc cref="ResolveParents"/>
    public static string MakeAbsolute(string path) => Path.GetFullPath(ResolveParents(path));

    /// <summary>
    /// Returns an absolute path from which <c>link/..</c> is removed as text. Consul treats <c>data_dir</c> and
    /// <c>log_file</c> in this way, and an agent must find the state that Consul has saved.
    /// </summary>
    public static string MakeAbsoluteAsText(string path) => Path.GetFullPath(path);

    /// <summary>Like <see cref="Resolve"/>, but returns the path itself if it cannot be resolved.</summary>
    public static string ResolveIfPossible(string path)
    {
        try
        {
            return Resolve(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The caller learns the reason when it opens the path.
            return path;
        }
    }

    /// <summary>
    /// Returns the resolved path of an open file. Only Linux provides it, so the result is null elsewhere.
    /// </summary>
    /// <exception cref="IOException">/proc is not mounted.</exception>
    public static string? ResolvePath(SafeFileHandle file) =>
        OperatingSystem.IsLinux()
            ? File.ResolveLinkTarget($"/proc/self/fd/{file.DangerousGetHandle()}", returnFinalTarget: false)?.FullName
            : null;

    [LibraryImport("libc", EntryPoint = "link", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Link(string existing, string name);

    [LibraryImport("libc", EntryPoint = "realpath", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint RealPath(string path, [Out] byte[] resolved);
}
