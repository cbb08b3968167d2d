using System.IO.Compression;

namespace Praetor.Foundation.Archives;

/// <summary>Passes a gzip file on, unchanged, from a connection that does not announce its length: only the file shows whether it is complete.</summary>
public static class GzipCopy
{
    private const int BufferBytes = 80 * 1024;

    /// <summary>Copies the input to its end. Both streams stay open.</summary>
    /// <exception cref="IOException">The input ends too early or is damaged; a part of it was written.</exception>
    public static async Task RunAsync(Stream input, Stream output, CancellationToken cancellationToken)
    {
        await using var copying = new CopyingStream(input, output);
        await using var gzip = new GZipStream(copying, CompressionMode.Decompress);
        var buffer = new byte[BufferBytes];
        var unpacked = 0L;
        try
        {
            for (int read; (read = await gzip.ReadAsync(buffer, cancellationToken)) > 0; )
            {
                unpacked += read;
            }
        }
        catch (InvalidDataException damaged)
        {
            throw new IOException($"the archive is damaged: {damaged.Message}", damaged);
        }

        // The framework accepts a file that ends early. A complete one ends with its unpacked length (RFC 1952, 2.3.1).
        if (unpacked == 0 || copying.LastFourBytes != unchecked((uint)unpacked))
        {
            throw new IOException("the connection ended before the end of the archive");
        }
    }

    /// <summary>Reads a stream, and writes what it has read to another.</summary>
    private sealed class CopyingStream(Stream source, Stream copy) : SequentialReadStream
    {
        /// <summary>The last bytes that were read, as a little-endian number.</summary>
        public uint LastFourBytes { get; private set; }

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            var read = await source.ReadAsync(buffer, cancellationToken);
            if (read > 0)
            {
                foreach (var last in buffer.Span[Math.Max(0, read - sizeof(uint))..read])
                {
                    LastFourBytes = (LastFourBytes >> 8) | ((uint)last << 24);
                }

                await copy.WriteAsync(buffer[..read], cancellationToken);
            }

            return read;
        }

        public override int Read(Span<byte> buffer) => throw new NotSupportedException();
    }
}
