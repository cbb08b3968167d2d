using System.Text;
using Praetor.Foundation.Storage;

namespace Praetor.Gossip.Serf;

/// <summary>
/// Serf's snapshot on a disk: lines are appended, and the caller compacts the file when there are too many. It is read
/// at the start, to rejoin and to restore the clocks. A crash may lose the last lines, which costs a rejoin address or
/// an event seen twice; so nothing waits for the disk.
/// </summary>
/// <remarks>One caller at a time. An incomplete last line, which a crash can leave, is ignored.</remarks>
internal sealed class SnapshotFile : IDisposable
{
    private const int CompactBytesMin = 128 * 1024;
    private const int MemberBytes = 128;
    private const int CompactFactor = 2;

    /// <summary>This code never writes a larger file; such a file is rejected.</summary>
    private const int BytesMax = 64 * 1024 * 1024;

    private readonly IDisk _disk;
    private readonly string _path;
    private readonly bool _rejoinsAfterLeave;

    // Null after a compaction that failed when the old file was already closed.
    private IDiskFile? _file;

    // A write failed in the middle of a line or of a compaction: nothing may be appended after that.
    private bool _isBehind;

    // Members that join while this member leaves are not recorded, because the next start would rejoin them.
    private bool _hasLeft;

    private SnapshotFile(IDisk disk, string path, bool rejoinsAfterLeave, SnapshotState state)
    {
        (_disk, _path, _rejoinsAfterLeave, State) = (disk, path, rejoinsAfterLeave, state);
        _file = disk.OpenAppend(path);
    }

    /// <summary>The state that the lines describe.</summary>
    public SnapshotState State { get; }

    /// <summary>Opens the file, and creates it if it does not exist.</summary>
    /// <exception cref="StorageException">The disk failed, or the file is not a snapshot.</exception>
    public static SnapshotFile Open(IDisk disk, string path, bool rejoinsAfterLeave)
    {
        disk.CreateDirectory(path[..Math.Max(path.LastIndexOf('/'), 0)]);
        var state = new SnapshotState();
        var (text, isWhole) = disk.FileExists(path) ? Read(disk, path) : ("", true);
        foreach (var line in text.Split('\n'))
        {
            if (SnapshotLine.Parse(line) is { } parsed)
            {
                state.Apply(parsed, rejoinsAfterLeave);
            }
        }

        // The next line must not be appended to half of another. The rewrite waits for that line, because the disk may
        // still be full.
        return new SnapshotFile(disk, path, rejoinsAfterLeave, state) { _isBehind = !isWhole };
    }

    /// <summary>Appends lines. After a failure, the next call rewrites the whole file.</summary>
    /// <exception cref="StorageException">The disk failed.</exception>
    public void Append(IReadOnlyList<SnapshotLine> lines)
    {
        if (lines.Count == 0)
        {
            return;
        }

        var text = new StringBuilder();
        foreach (var line in lines)
        {
            _hasLeft |= line is SnapshotLine.Leave;
            if (!_hasLeft || line is not SnapshotLine.Alive)
            {
                State.Apply(line, _rejoinsAfterLeave);
                text.Append(line).Append('\n');
            }
        }

        if (_isBehind || _file is null)
        {
            Compact();
            return;
        }

        try
        {
            _file.Append(Encoding.UTF8.GetBytes(text.ToString()));
        }
        catch (StorageException)
        {
            _isBehind = true;
            throw;
        }
    }

    /// <summary>Whether many of its lines are outdated.</summary>
    public bool IsCompactionDue =>
        _file is null || _file.Length > Math.Max(CompactBytesMin, CompactFactor * MemberBytes * State.Members.Count);

    /// <summary>Rewrites the file without outdated lines.</summary>
    /// <exception cref="StorageException">The disk failed.</exception>
    public void Compact()
    {
        _isBehind = true;
        var fresh = _path + ".compact";
        _disk.Delete(fresh);
        var text = new StringBuilder();
        foreach (var line in State.ToLines())
        {
            text.Append(line).Append('\n');
        }

        using (var file = _disk.OpenAppend(fresh))
        {
            file.Append(Encoding.UTF8.GetBytes(text.ToString()));
        }

        // Windows cannot replace an open file.
        _file?.Dispose();
        _file = null;
        _disk.Rename(fresh, _path);
        _file = _disk.OpenAppend(_path);
        _isBehind = false;
    }

    /// <summary>Makes what was appended durable.</summary>
    /// <exception cref="StorageException">The disk failed.</exception>
    public ValueTask SyncAsync() => (_file ??= _disk.OpenAppend(_path)).SyncAsync();

    /// <inheritdoc/>
    public void Dispose() => _file?.Dispose();

    private static (string Text, bool IsWhole) Read(IDisk disk, string path)
    {
        using var file = disk.OpenRead(path);
        if (file.Length > BytesMax)
        {
            throw new StorageException(
                $"{path} in {disk.Description} is not a valid Serf snapshot: it has {file.Length} bytes"
            );
        }

        var bytes = new byte[file.Length];
        var read = file.ReadAt(0, bytes);
        var whole = bytes.AsSpan(0, read).LastIndexOf((byte)'\n') + 1;
        return (Encoding.UTF8.GetString(bytes, 0, whole), whole == read);
    }
}
