using System.Buffers.Binary;
using System.Threading.Channels;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Log;

/// <summary>
/// Says, outside the log, up to which index the log was durable. Without it a log whose end is cut off looks like a
/// shorter log, and the loss of acknowledged entries goes unnoticed.
/// </summary>
/// <remarks>
/// <para>
/// The file holds magic "PRAETDUR", the index (u64, little-endian) and a CRC-32C. The log's loop calls
/// <see cref="Reached"/> after each sync, which writes nothing; a loop of its own calls <see cref="SaveAsync"/> at most
/// once a second, so that writes to the log never wait for the mark.
/// </para>
/// <para>
/// The file may say too little, never too much. So it is written after the entries are durable, and it is deleted,
/// durably, before a truncation removes entries up to its index. Its content is synced before it gets its name, the
/// name is not:
/// a power failure may bring the mark before it back, which is true as well.
/// </para>
/// </remarks>
internal sealed class DurableIndexFile(IDisk disk, string folder)
{
    private const int FileBytes = 20;

    private readonly string _path = $"{folder}/durable";

    // Guards the fields below, and that the file never says more than _reached.
    private readonly Lock _gate = new();
    private LogIndex _reached;
    private LogIndex _saved;

    // One token says that the mark is behind.
    private readonly Channel<bool> _isBehind = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { SingleReader = true, FullMode = BoundedChannelFullMode.DropWrite }
    );

    /// <summary>
    /// The index in the file; null where there is none, or a damaged one, which proves nothing. Once, at start.
    /// </summary>
    public LogIndex? Read()
    {
        if (!disk.FileExists(_path))
        {
            return null;
        }

        using var file = disk.OpenRead(_path);
        Span<byte> bytes = stackalloc byte[FileBytes + 1];
        var read = bytes[..file.ReadAt(0, bytes)];
        if (
            read.Length != FileBytes
            || !read.StartsWith("PRAETDUR"u8)
            || BinaryPrimitives.ReadUInt32LittleEndian(read[16..]) != Checksum.Of(read[..16])
        )
        {
            return null;
        }

        lock (_gate)
        {
            _saved = new LogIndex(BinaryPrimitives.ReadUInt64LittleEndian(read[8..]));
            return _saved;
        }
    }

    /// <summary>The log, with the snapshot before it, is durable up to an index.</summary>
    public void Reached(LogIndex index)
    {
        lock (_gate)
        {
            _reached = index;
        }

        _isBehind.Writer.TryWrite(true);
    }

    /// <summary>Before entries are removed: the log will end with this index.</summary>
    public void FallBackTo(LogIndex last)
    {
        lock (_gate)
        {
            _reached = last;
            if (_saved <= last)
            {
                return;
            }

            disk.Delete(_path);
            _saved = default;
        }

        disk.SyncDirectory(folder);
        _isBehind.Writer.TryWrite(true);
    }

    /// <summary>Completes when the mark is behind the log.</summary>
    public async ValueTask WaitAsync(CancellationToken stopping) => await _isBehind.Reader.ReadAsync(stopping);

    /// <summary>Writes what was reached, if the file does not say it yet. One caller at a time.</summary>
    public async ValueTask SaveAsync()
    {
        LogIndex index;
        lock (_gate)
        {
            index = _reached;
            if (index == _saved)
            {
                return;
            }
        }

        var bytes = new byte[FileBytes];
        "PRAETDUR"u8.CopyTo(bytes);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(8), index.Value);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(16), Checksum.Of(bytes.AsSpan(0, 16)));
        var temporary = await ReplacedFile.PrepareAsync(disk, _path, bytes);
        lock (_gate)
        {
            // Entries may have been truncated while the file was written.
            if (index <= _reached)
            {
                disk.Rename(temporary, _path);
                _saved = index;
            }
        }
    }
}
