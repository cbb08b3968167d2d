using System.ComponentModel;
using Praetor.Files;
using Praetor.Foundation.Files;

namespace Praetor.Platform.Files;

/// <summary>Reads configuration files from the local disk.</summary>
public sealed class ConfigFiles : IConfigFiles
{
    /// <inheritdoc/>
    public ConfigPathKind Examine(string path, out string reason)
    {
        try
        {
            reason = "";
            // The shell passes <(command) as a link to a pipe, which can be opened but has no resolved path.
            var isDescriptor = path == "/dev/stdin" || Path.GetDirectoryName(path) is "/dev/fd" or "/proc/self/fd";
            var attributes = File.GetAttributes(isDescriptor ? path : HostPath.Resolve(path));
            return attributes.HasFlag(FileAttributes.Directory) ? ConfigPathKind.DirectoryPath : ConfigPathKind.File;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            reason = Words(failure);
            return ConfigPathKind.Unreadable;
        }
    }

    /// <inheritdoc/>
    public IReadOnlyList<string>? List(string directory, out string reason)
    {
        try
        {
            reason = "";
            return
            [
                .. Directory
                    .EnumerateFileSystemEntries(HostPath.ResolveParents(directory))
                    .Where(static path => !Directory.Exists(path)),
            ];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            reason = Words(failure);
            return null;
        }
    }

    /// <inheritdoc/>
    public string? Read(string path, out string reason)
    {
        try
        {
            reason = "";
            return HostFile.ReadAllText(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            reason = Words(failure);
            return null;
        }
    }

    /// <inheritdoc/>
    public string ResolveLinks(string path)
    {
        // If the target cannot be examined, its name must still count. The read then fails instead of being skipped.
        var resolved = HostPath.ResolveIfPossible(path);
        return new FileInfo(resolved).LinkTarget is { } target
            ? Path.Combine(Path.GetDirectoryName(path) ?? "", target)
            : resolved;
    }

    /// <summary>The system's error text, as C programs and Go print it.</summary>
    private static string Words(Exception failure) =>
        failure switch
        {
            UserInputException invalid => invalid.Reason,
            FileNotFoundException or DirectoryNotFoundException => "no such file or directory",
            UnauthorizedAccessException => "permission denied",
            PathTooLongException => "file name too long",
            { InnerException: Win32Exception system } => system.Message.ToLowerInvariant(),
            _ => failure.Message,
        };
}
