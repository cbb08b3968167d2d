using Praetor.Files;

namespace Praetor.Platform.Files;

/// <summary>
/// Detects changes of configuration files by polling. inotify would miss files on network mounts, and directories
/// that are replaced through a symbolic link, as in Kubernetes.
/// </summary>
/// <param name="paths">The files and directories to watch. Subdirectories are not watched.</param>
/// <param name="hasFormat">Whether <c>-config-format</c> is set, which makes every file a configuration file.</param>
public sealed class FileChanges(IReadOnlyList<string> paths, bool hasFormat = false)
{
    private List<Mark> _seen = Look(paths, hasFormat);
    private bool _isSettled = true;

    /// <summary>
    /// Polls once. Several files are often replaced in sequence, so a change is reported only when a later poll finds
    /// no further change.
    /// </summary>
    public bool HaveSettled()
    {
        var now = Look(paths, hasFormat);
        if (!now.SequenceEqual(_seen))
        {
            (_seen, _isSettled) = (now, false);
            return false;
        }

        var isNew = !_isSettled;
        _isSettled = true;
        return isNew;
    }

    private static List<Mark> Look(IReadOnlyList<string> paths, bool hasFormat) =>
        [
            .. paths
                .SelectMany(ListFiles)
                .Where(path => hasFormat || HasExtension(path) || HasExtension(HostPath.ResolveIfPossible(path)))
                .Select(ReadMark)
                .OrderBy(static mark => mark.Path, StringComparer.Ordinal),
        ];

    private static bool HasExtension(string path) => Path.GetExtension(path) is ".hcl" or ".json";

    private static IEnumerable<string> ListFiles(string path)
    {
        try
        {
            var resolved = HostPath.ResolveParents(path);
            return Directory.Exists(resolved) ? Directory.GetFiles(resolved) : [path];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    private static Mark ReadMark(string path)
    {
        try
        {
            var target = new FileInfo(HostPath.Resolve(path));
            return new Mark(path, target.Exists ? target.Length : -1, target.LastWriteTimeUtc);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return new Mark(path, -1, default);
        }
    }

    private readonly record struct Mark(string Path, long Length, DateTime Written);
}
