using System.IO.Compression;

namespace Praetor.Foundation.Archives;

/// <summary>
/// Decompresses a gzip file, and fails if the file is truncated. .NET's own stream treats a truncated file as complete,
/// even if the checksum is missing. A complete file ends with its uncompressed length (RFC 1952, 2.3.1).
/// </summary>
/// <remarks>
/// Reading throws <see cref="EndOfStreamException"/> for an early end, and <see cref="InvalidDataException"/> for other
/// damage.
/// </remarks>
internal sealed class WholeGzipStream : SequentialReadStream
{
    private readonly Packed _packed;
    private readonly GZipStream _gzip;
    private long _bytesUnpacked;

    /// <param name="packed">The file, which stays open.</param>
    /// <param name="copy">Gets the bytes of the file as they are read, and stays open; null for no copy.</param>
    public WholeGzipStream(Stream packed, Stream? copy = null)
    {
        _packed = new Packed(packed, copy ?? Null);
        _gzip = new GZipStream(_packed, CompressionMode.Decompress);
    }

    public override async ValueTask<int> ReadAsync(
        Memory<byte> buffer,
        CancellationToken cancellationToken = default
    ) => buffer.IsEmpty ? 0 : Count(await _gzip.ReadAsync(buffer, cancellationToken));

    public override int Read(Span<byte> buffer) => buffer.IsEmpty ? 0 : Count(_gzip.Read(buffer));

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _gzip.Dispose();
            _packed.Dispose();
        }

        base.Dispose(disposing);
    }

    private int Count(int read)
    {
        _bytesUnpacked += read;
        return read > 0 || _packed.EndsWith(unchecked((uint)_bytesUnpacked))
            ? read
            : throw new EndOfStreamException("unexpected EOF");
    }

    /// <summary>Reads the file, copies it, and remembers its last four bytes.</summary>
    private sealed class Packed(Stream source, Stream copy) : SequentialReadStream
    {
        // The header, an empty block and the trailer. A shorter file may end with four zeros too.
        private const int FileBytesMin = 20;

        private long _bytesRead;
        private uint _lastFourBytes;

        public bool EndsWith(uint littleEndian) => _bytesRead >= FileBytesMin && _lastFourBytes == littleEndian;

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            var read = await source.ReadAsync(buffer, cancellationToken);
            if (read > 0)
            {
                Remember(buffer.Span[..read]);
                await copy.WriteAsync(buffer[..read], cancellationToken);
            }

            return read;
        }

        public override int Read(Span<byte> buffer)
        {
            var read = source.Read(buffer);
            Remember(buffer[..read]);
            copy.Write(buffer[..read]);
            return read;
        }

        private void Remember(ReadOnlySpan<byte> bytes)
        {
            _bytesRead += bytes.Length;
            foreach (var last in bytes[Math.Max(0, bytes.Length - sizeof(uint))..])
            {
                _lastFourBytes = (_lastFourBytes >> 8) | ((uint)last << 24);
            }
        }
    }
}
