using System.Globalization;
using System.Text;
using Praetor.Files;
using Praetor.Foundation.Storage;
using Praetor.Platform.Files;

namespace Praetor.Platform.Logging;

/// <summary>
/// A log file that is rotated by size or age. The current file always has the configured name. A rotated file has a
/// timestamp in nanoseconds in its name, such as <c>consul-1693400777323096000.log</c>. A pipe or a device is never
/// rotated. Not thread-safe.
/// </summary>
public sealed class LogFile : IDisposable
{
    private const string DefaultName = "consul.log";
    private const int TimeDigits = 19;

    private readonly LogFileSettings _settings;
    private readonly TimeProvider _time;
    private readonly string _current;
    private FileStream _file;
    private bool _endsInsideLine;
    private bool _canRotate = true;
    private bool _hasRotationFailed;

    // The age that the file had at a timestamp of the monotonic clock.
    private (TimeSpan Value, long At) _age;

    /// <summary>Opens the file, and appends to it if it exists.</summary>
    /// <exception cref="IOException">It cannot be written. The message names it.</exception>
    public LogFile(LogFileSettings settings, TimeProvider time)
    {
        _settings = settings;
        _time = time;
        _current = HostPath.MakeAbsoluteAsText(
            settings.Path.EndsWith('/') ? settings.Path + DefaultName : settings.Path
        );
        _file = Open();
        if (_file is { CanSeek: true, Length: > 0 })
        {
            // Not every file system knows when a file was created; it is at least as old as its last write.
            DateTimeOffset written = File.GetLastWriteTimeUtc(_file.SafeFileHandle);
            var created = FileBirth.Read(_file.SafeFileHandle) ?? written;
            var age = time.GetUtcNow() - (created < written ? created : written);
            _age = (age > TimeSpan.Zero ? age : TimeSpan.Zero, time.GetTimestamp());
            _endsInsideLine = EndsInsideLine();
        }
        else
        {
            _age = (TimeSpan.Zero, time.GetTimestamp());
        }
    }

    /// <summary>Appends text to the current file, as UTF-8.</summary>
    /// <returns>
    /// A warning for the operator if the rotation has begun to fail, and otherwise null. The text is written anyway.
    /// </returns>
    /// <exception cref="IOException">
    /// The disk is full or fails, or the file cannot be rotated and has used up the space that the settings allow for
    /// all files. The next write tries again.
    /// </exception>
    public string? Write(string text)
    {
        try
        {
            var warning = _file.CanSeek ? RotateIfDue(SeekToEndOfCurrent()) : null;
            _file.Write(Encoding.UTF8.GetBytes(_endsInsideLine ? "\n" + text : text));
            _endsInsideLine = false;
            return warning;
        }
        catch (Exception failure) when (failure is UnauthorizedAccessException or ArgumentOutOfRangeException)
        {
            // .NET reports EFBIG, the file size limit, as ArgumentOutOfRangeException.
            throw new IOException(failure.Message, failure);
        }
    }

    public void Dispose() => _file.Dispose();

    private FileStream Open()
    {
        try
        {
            if (_settings.CreatesDirectory)
            {
                HostFile.CreateDirectory(GetParent(_current), FileModes.PublicDirectory);
            }

            var options = new FileStreamOptions
            {
                Mode = FileMode.OpenOrCreate,
                Access = FileAccess.Write,
                BufferSize = 0,
                // Programs that rotate logs rename and truncate the file while it is written.
                Share = FileShare.ReadWrite | FileShare.Delete,
            };
            return HostFile.Open(_current, options.WithMode(_settings.Mode));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new IOException($"{_settings.Key}: {failure.Message}", failure);
        }
    }

    /// <summary>A crash or a full disk may have cut the last line.</summary>
    private bool EndsInsideLine()
    {
        try
        {
            using var file = File.Open(
                _current,
                FileMode.Open,
                FileAccess.Read,
                FileShare.ReadWrite | FileShare.Delete
            );
            file.Seek(-1, SeekOrigin.End);
            return file.ReadByte() != '\n';
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // A log need not be readable by its writer.
            return false;
        }
    }

    /// <summary>Returns the path and the length of the current file.</summary>
    private (string Path, long Length) SeekToEndOfCurrent()
    {
        // Another program may have deleted, renamed or truncated the file. .NET does not tell a file's inode, so size
        // and time identify the file. Opening it for each write would be simpler, but would lose the log when the
        // process has no descriptor left.
        var named = new FileInfo(_current);
        named = named.LinkTarget is null ? named : new FileInfo(HostPath.ResolveIfPossible(_current));
        if (
            !named.Exists
            || named.Length != _file.Length
            || named.LastWriteTimeUtc != File.GetLastWriteTimeUtc(_file.SafeFileHandle)
        )
        {
            Reopen();
        }

        // A device such as /dev/null has no length.
        return (named.FullName, _file.CanSeek ? _file.Seek(0, SeekOrigin.End) : 0);
    }

    /// <summary>Returns the warning of <see cref="Write"/>.</summary>
    private string? RotateIfDue((string Path, long Length) file)
    {
        var isOld = _age.Value + _time.GetElapsedTime(_age.At) >= _settings.AgeMax;
        var isLarge = _settings.SizeMax > 0 && file.Length >= _settings.SizeMax;
        if (!_canRotate || file.Length == 0 || !(isOld || isLarge))
        {
            return null;
        }

        try
        {
            Replace(file.Path);
            _hasRotationFailed = false;
            return null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException && MayGrow(file.Length))
        {
            // A file that is too old or too large is better than a lost entry.
            var isFirst = !_hasRotationFailed;
            _hasRotationFailed = true;
            return isFirst
                ? $"Cannot rotate {file.Path}. Check that this process may write to the directory: {failure.Message}"
                : null;
        }
    }

    /// <summary>A file that cannot be rotated may take the space of the rotated files, but must not take more.</summary>
    private bool MayGrow(long length) =>
        _settings.SizeMax <= 0
        || _settings.OldFilesMax == 0
        || length / _settings.SizeMax <= Math.Max(_settings.OldFilesMax, 0);

    private void Reopen()
    {
        var next = Open();
        _file.Dispose();
        _file = next;
        if (next is not { CanSeek: true, Length: > 0 })
        {
            _age = (TimeSpan.Zero, _time.GetTimestamp());
            _endsInsideLine = false;
        }
    }

    /// <summary>Rotates the current file, which is the target if the configured path is a symbolic link.</summary>
    private void Replace(string file)
    {
        var name = (
            Prefix: Path.Combine(GetParent(file), Path.GetFileNameWithoutExtension(file)),
            Extension: Path.GetExtension(file) is { Length: > 0 } own ? own : _settings.DefaultExtension
        );
        var times = Directory
            .EnumerateFiles(GetParent(file))
            .Select(it => ParseTime(it, name))
            .OfType<long>()
            .Order()
            .ToList();
        // The timestamp must be the latest even after the clock was set back. Otherwise the newest file would be
        // deleted first.
        times.Add(Math.Max((_time.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * 100, times.LastOrDefault() + 1));
        var rotated = OldPath(times[^1], name);
        // Without "overwrite", .NET copies a file that it cannot rename, such as a mounted file, at every attempt.
        File.Move(file, rotated, overwrite: true);
        if (HostPath.ResolveIfPossible(_current) == rotated)
        {
            // A link to a descriptor, such as /dev/stdout, follows the renamed file.
            _canRotate = false;
            File.Move(rotated, file);
            return;
        }

        Reopen();
        if (_settings.OldFilesMax != 0)
        {
            foreach (var time in times.SkipLast(_settings.OldFilesMax))
            {
                File.Delete(OldPath(time, name));
            }
        }
    }

    private static string GetParent(string path) => Path.GetDirectoryName(path) ?? "/"; // Only the root has no parent.

    private static string OldPath(long nanoseconds, (string Prefix, string Extension) name) =>
        string.Create(CultureInfo.InvariantCulture, $"{name.Prefix}-{nanoseconds:D19}{name.Extension}");

    /// <summary>The time in the name of a rotated file; null for other files, such as <c>consul-2.log</c>.</summary>
    private static long? ParseTime(string path, (string Prefix, string Extension) name) =>
        path.Length > TimeDigits + name.Extension.Length
        && long.TryParse(
            path.AsSpan(..^name.Extension.Length)[^TimeDigits..],
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var nanoseconds
        )
        && path == OldPath(nanoseconds, name)
            ? nanoseconds
            : null;
}
