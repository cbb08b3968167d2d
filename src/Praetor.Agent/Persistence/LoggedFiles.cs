using System.Security.Cryptography;
using System.Text;
using Praetor.Foundation.Storage;

namespace Praetor.Agent.Persistence;

/// <summary>
/// Replaces and deletes small files durably. Alone, a change costs a sync of its file and one of its folder. In a burst, changes are appended to
/// a write-ahead log instead, of which one sync covers many; the files follow later, and then the log is deleted. One call after another.
/// </summary>
/// <remarks>
/// A line of the log is <c>SHA-256 PATH CONTENT</c>; without content it is a deletion. Recovery stops at the first line that is torn, so the changes
/// survive a crash in their order. While the log exists every change goes through it: recovery would undo any other.
/// </remarks>
internal sealed class LoggedFiles(IDisk disk)
{
    private const string LogName = "registrations.log";
    private const int SumLength = 2 * SHA256.HashSizeInBytes;

    // Some 4,000 registrations, whose files a start or a stop writes in seconds. Above it, files are written faster than changes arrive,
    // and at four times as much all at once.
    private const int LogBytesMax = 2 * 1024 * 1024;

    // The newest content of the files that are behind the log.
    private readonly SortedDictionary<string, byte[]> _unwritten = new(StringComparer.Ordinal);
    private IDiskFile? _log;
    private bool _needsSync;
    private int _changesOfRequest;

    // Set during each operation on the log, so that it stays set after a failure: the end of the log can then no longer be relied on.
    private bool _isBroken;

    public bool HasLog => _log is not null;

    /// <summary>Writes the files of a log that a crash has left.</summary>
    public async ValueTask RecoverAsync()
    {
        if (!disk.FileExists(LogName))
        {
            return;
        }

        (_log, _needsSync) = (disk.OpenAppend(LogName), true);
        var bytes = new byte[_log.Length];
        Read(bytes.AsSpan(0, _log.ReadAt(0, bytes)));
        await WriteFilesAsync(int.MaxValue);
    }

    /// <summary>Called before the changes of each request.</summary>
    /// <param name="isBurst">Whether other requests are under way, which could share a sync.</param>
    public async ValueTask BeginAsync(bool isBurst)
    {
        if (_isBroken || _log?.Length > LogBytesMax)
        {
            await WriteFilesAsync(_log?.Length > 4L * LogBytesMax ? int.MaxValue : 2 * _changesOfRequest);
        }

        _changesOfRequest = 0;
        if (isBurst && _log is null)
        {
            _log = disk.OpenAppend(LogName);
            _isBroken = true;
            disk.SyncDirectory("");
            _isBroken = false;
        }
    }

    /// <param name="path">Has no space.</param>
    /// <param name="content">Is not empty, and has no line break.</param>
    public ValueTask ReplaceAsync(string path, byte[] content) =>
        TryAppend(path, content) ? ValueTask.CompletedTask : ReplacedFile.WriteAsync(disk, path, content);

    public void Delete(string path)
    {
        if ((_unwritten.ContainsKey(path) || disk.FileExists(path)) && !TryAppend(path, []))
        {
            DeleteFile(path);
        }
    }

    /// <summary>Makes all changes durable.</summary>
    public async ValueTask CommitAsync()
    {
        if (_isBroken)
        {
            await WriteFilesAsync(int.MaxValue);
        }
        else if (_needsSync && _log is not null)
        {
            _isBroken = true;
            await _log.SyncAsync();
            (_isBroken, _needsSync) = (false, false);
        }
    }

    /// <summary>Writes so many of the files that are behind the log, or all if it is broken. After the last one it deletes the log.</summary>
    public async ValueTask WriteFilesAsync(int count)
    {
        if (!_isBroken)
        {
            // Files are written in another order than the changes were made.
            await CommitAsync();
        }

        foreach (var (path, content) in _unwritten.Take(_isBroken ? int.MaxValue : count).ToList())
        {
            if (content.Length > 0)
            {
                await ReplacedFile.WriteAsync(disk, path, content);
            }
            else
            {
                DeleteFile(path);
            }

            _unwritten.Remove(path);
        }

        if (_unwritten.Count == 0 && (_log is not null || _isBroken))
        {
            _log?.Dispose();
            (_log, _isBroken) = (null, true);
            DeleteFile(LogName);
            (_isBroken, _needsSync) = (false, false);
        }
    }

    private bool TryAppend(string path, byte[] content)
    {
        if (_log is null)
        {
            return false;
        }

        byte[] change = [.. Encoding.UTF8.GetBytes($"{path} "), .. content];
        _isBroken = true;
        _log.Append([.. SumOf(change), (byte)' ', .. change, (byte)'\n']);
        (_isBroken, _needsSync, _unwritten[path]) = (false, true, content);
        _changesOfRequest++;
        return true;
    }

    private void Read(ReadOnlySpan<byte> log)
    {
        foreach (var range in log.Split((byte)'\n'))
        {
            var line = log[range];
            var change = line[Math.Min(line.Length, SumLength + 1)..];
            var space = change.IndexOf((byte)' ');
            if (space < 0 || !line.StartsWith(SumOf(change)))
            {
                return;
            }

            _unwritten[Encoding.UTF8.GetString(change[..space])] = change[(space + 1)..].ToArray();
        }
    }

    private void DeleteFile(string path)
    {
        disk.Delete(path);
        disk.SyncDirectory(path[..Math.Max(0, path.LastIndexOf('/'))]);
    }

    private static byte[] SumOf(ReadOnlySpan<byte> change) =>
        Encoding.ASCII.GetBytes(Convert.ToHexStringLower(SHA256.HashData(change)));
}
