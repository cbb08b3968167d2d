using Praetor.Foundation.Archives;
using Praetor.Foundation.Storage;

namespace Praetor.Foundation.Backups;

/// <summary>
/// Reads an age file. It returns only authenticated bytes, and returns the last chunk only if the file ends there. A
/// program that reads a damaged backup from a pipe therefore never gets a complete archive.
/// </summary>
public static class AgeReader
{
    // Enough for a hundred recipients. Our own header has 168 bytes. A longer header counts as damaged.
    private const int HeaderBytesMax = 16 << 10;

    /// <summary>The first bytes of every age file.</summary>
    public static ReadOnlySpan<byte> Magic => "age-encryption.org/"u8;

    /// <summary>Returns the plaintext. Reading it throws <see cref="SnapshotArchiveException"/> at any damage.</summary>
    /// <param name="input">The file, which stays open.</param>
    /// <param name="openHeader">Returns the file key, or throws <see cref="SnapshotArchiveException"/>.</param>
    /// <param name="allowsPlaintext">Whether a file that is not encrypted is returned as it is.</param>
    /// <exception cref="SnapshotArchiveException">The input is not an age file, or its header is damaged.</exception>
    public static async Task<Stream> OpenAsync(
        Stream input,
        Func<byte[], byte[]> openHeader,
        bool allowsPlaintext,
        CancellationToken cancellationToken
    )
    {
        var start = new byte[HeaderBytesMax];
        var length = await input.ReadAtLeastAsync(start, start.Length, throwOnEndOfStream: false, cancellationToken);
        if (!start.AsSpan(0, length).StartsWith(Magic))
        {
            return allowsPlaintext
                ? new PrefixedStream(start.AsMemory(0, length), input)
                : throw new SnapshotArchiveException("the file is not encrypted in age's binary format");
        }

        var headerBytes = MeasureHeader(start.AsSpan(0, length));
        var payload = headerBytes + AgeChunks.NonceBytes;
        return headerBytes == 0 || payload > length
            ? throw new SnapshotArchiveException("the header of the encrypted file is truncated or damaged")
            : new Plaintext(
                start.AsMemory(payload..length),
                input,
                openHeader(start[..headerBytes]),
                start[headerBytes..payload]
            );
    }

    /// <summary>The header ends with the first line that begins with three hyphens. Returns 0 without such a line.</summary>
    private static int MeasureHeader(ReadOnlySpan<byte> start) =>
        start.IndexOf("\n---"u8) + 1 is > 0 and var line && start[line..].IndexOf((byte)'\n') is >= 0 and var end
            ? line + end + 1
            : 0;

    private sealed class Plaintext(ReadOnlyMemory<byte> first, Stream rest, byte[] fileKey, byte[] nonce)
        : SequentialReadStream
    {
        private const int ChunkBytes = AgeChunks.PlainBytes + AgeChunks.TagBytes;

        private readonly PrefixedStream _input = new(first, rest);
        private readonly AgeChunks _chunks = new(fileKey, nonce);

        // One more byte than a chunk tells whether the chunk is the last one.
        private readonly byte[] _buffer = new byte[ChunkBytes + 1];
        private ReadOnlyMemory<byte> _unread;
        private int _bytesAhead;
        private bool _isComplete;

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            if (_unread.IsEmpty && !_isComplete)
            {
                await ReadChunkAsync(cancellationToken);
            }

            var taken = Math.Min(buffer.Length, _unread.Length);
            _unread[..taken].CopyTo(buffer);
            _unread = _unread[taken..];
            return taken;
        }

        public override int Read(Span<byte> buffer) => throw new NotSupportedException();

        protected override void Dispose(bool disposing)
        {
            if (disposing)
            {
                _chunks.Dispose();
                _input.Dispose();
            }

            base.Dispose(disposing);
        }

        private async ValueTask ReadChunkAsync(CancellationToken cancellationToken)
        {
            _buffer[0] = _buffer[^1];
            var free = _buffer.AsMemory(_bytesAhead);
            var length =
                _bytesAhead
                + await _input.ReadAtLeastAsync(free, free.Length, throwOnEndOfStream: false, cancellationToken);
            var chunk = _buffer.AsMemory(0, Math.Min(length, ChunkBytes));
            if (!_chunks.TryOpen(chunk.Span, isLast: length <= ChunkBytes))
            {
                throw new SnapshotArchiveException("the encrypted file is truncated or damaged");
            }

            _isComplete = length <= ChunkBytes;
            _bytesAhead = 1;
            _unread = chunk[..^AgeChunks.TagBytes];
        }
    }
}
