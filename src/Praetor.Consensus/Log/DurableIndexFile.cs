using System.Buffers.Binary;
using System.Threading.Channels;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Log;

/// <summary>
/// Stores the log's durable index in a separate file. Without it, a log that has lost its end would look intact, and
/// the loss of acknowledged entries would go unnoticed.
/// </summary>
/// <remarks>
/// <para>
/// The file holds magic "PRAETDUR", the index (u64, little-endian) and a CRC-32C. The log's loop calls
/// <see cref="Reached"/> after each sync, which writes nothing. A separate loop calls <see cref="SaveAsync"/> at most
/// once a second, so that writes to the log never wait for this file.
/// </para>
/// <para>
/// The stored index may be too low, but never too high. So it is written after the entries are durable, and it is
/// deleted, durably, before a truncation removes entries up to its index. The content is synced before the rename, but
/// the rename is not synced. A power failure may therefore bring back the previous index, which is safe.
/// </para>
/// </remarks>
internal sealed class DurableIndexFile(IDisk disk, string directory)
{
    private const int FileBytes = 20;

    private readonly string _path = $"{directory}/durable";

    // Guards the fields below, and ensures that the index in the file never exceeds _reached.
    private readonly Lock _gate = new();
    private LogIndex _reached;
    private LogIndex _saved;

    // Signals that the file is behind the log.
    private readonly Channel<bool> _isBehind = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { SingleReader = true, FullMode = BoundedChannelFullMode.DropWrite }
    );

    /// <summary>Reads the index once at startup. Returns null if the file is missing or damaged.</summary>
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
            || BinaryPrimitives.ReadUInt32LittleEndian(read[16..]) != Checksum.Compute(read[..16])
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

    /// <summary>Records in memory that the log is durable up to an index.</summary>
    public void Reached(LogIndex index)
    {
        lock (_gate)
        {
            _reached = index;
        }

        _isBehind.Writer.TryWrite(true);
    }

    /// <summary>Lowers the durable index. Call this before truncating the log.</summary>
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

        disk.SyncDirectory(directory);
        _isBehind.Writer.TryWrite(true);
    }

    /// <summary>Completes when the file is behind the log.</summary>
    public async ValueTask WaitAsync(CancellationToken stopping) => await _isBehind.Reader.ReadAsync(stopping);

    /// <summary>Writes the durable index if it has changed. Calls must not overlap.</summary>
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
        BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(16), Checksum.Compute(bytes.AsSpan(0, 16)));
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
