using System.Numerics;
using Praetor.Foundation.Storage;
using static System.Buffers.Binary.BinaryPrimitives;

namespace Praetor.Consensus.Conversion;

/// <summary>
/// Reads one segment of Consul's write-ahead log (WAL), and tells a torn last batch from damage. Headers, frames and
/// padded payloads all consist of 8-byte words. docs/internals/conversion.md describes the format.
/// </summary>
internal sealed class WalSegment(IDiskFile file, long preallocatedBytes)
{
    private const int WordBytes = 8;
    private const int HeaderBytes = 32;
    private const uint EntryFrame = 1;
    private const uint IndexFrame = 2;
    private const uint CommitFrame = 3;

    private readonly long _length = file.Length - (file.Length % WordBytes);
    private readonly byte[] _buffer = new byte[Math.Min(file.Length, 64 << 10)];
    private long _bufferStart;
    private long _bufferEnd;

    /// <summary>Returns the encoded entries of all complete batches.</summary>
    public IEnumerable<byte[]> ReadPayloads(LogIndex first, ulong id)
    {
        var end = FindEnd();
        ulong[] header = [0x58EB6B0D, first.Value, id, 1];
        for (var at = 0; at < Math.Min(HeaderBytes, _length); at += WordBytes)
        {
            // Consul writes the header only with the first batch.
            var word = ReadWord(at);
            file.Require(word == header[at / WordBytes] || (word == 0 && end == 0), "the header is invalid", at);
        }

        for (long at = HeaderBytes; at < end; at = SkipFrame(at))
        {
            if (ReadFrame(at) is (EntryFrame, var length))
            {
                yield return file.ReadExactly(at + WordBytes, length);
            }
        }
    }

    /// <summary>Returns the offset after the last complete batch.</summary>
    private long FindEnd()
    {
        var end = 0L;
        var last = 0L;
        for (long at = HeaderBytes; at < _length; at = SkipFrame(at))
        {
            last = at;
            if (EndsBatch(at, end))
            {
                end = at + WordBytes;
            }
            else if (ReadFrame(at).Type is not (EntryFrame or IndexFrame))
            {
                break;
            }
        }

        // Consul syncs each batch before it writes the next one, so a later intact batch rules out a torn write. The
        // second search covers the case that the damaged word is the commit frame itself.
        file.Require(!HasBatchFrom(end) && !HasBatchFrom(last + WordBytes), "a synced batch is unreadable", end);

        // A torn write does not shorten a preallocated file. A short file that ends between two batches is accepted,
        // because Consul may have been killed before it had preallocated that file.
        var endsBetweenBatches = end == file.Length || (end < _length && ReadWord(end) == 0);
        file.Require(file.Length >= preallocatedBytes || endsBetweenBatches, "the file is truncated", file.Length);
        return end;
    }

    private bool HasBatchFrom(long start)
    {
        for (var at = start; at < _length; at += WordBytes)
        {
            if (ReadFrame(at).Type != CommitFrame)
            {
                continue;
            }

            if (at > start && EndsBatch(at, start))
            {
                return true;
            }

            start = at + WordBytes;
        }

        return false;
    }

    /// <summary>Whether a frame is a commit frame with the checksum of all bytes from the start of its batch.</summary>
    private bool EndsBatch(long frame, long start)
    {
        if (ReadFrame(frame) is not (CommitFrame, var expected))
        {
            return false;
        }

        var checksum = uint.MaxValue;
        for (var at = start; at < frame; at += WordBytes)
        {
            checksum = BitOperations.Crc32C(checksum, ReadWord(at));
        }

        return ~checksum == expected;
    }

    private long SkipFrame(long at) =>
        at + WordBytes + (ReadFrame(at) is (not CommitFrame, var length) ? (length + 7L) & ~7L : 0);

    private (uint Type, uint Value) ReadFrame(long at)
    {
        var word = ReadWord(at);
        return (unchecked((uint)word), (uint)(word >> 32));
    }

    private ulong ReadWord(long at)
    {
        if (at < _bufferStart || at + WordBytes > _bufferEnd)
        {
            _bufferStart = at;
            _bufferEnd = at + file.ReadAt(at, _buffer);
            file.Require(at + WordBytes <= _bufferEnd, "the file ends too early", at);
        }

        return ReadUInt64LittleEndian(_buffer.AsSpan((int)(at - _bufferStart)));
    }
}
