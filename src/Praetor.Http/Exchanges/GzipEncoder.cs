using System.IO.Compression;

namespace Praetor.Http.Exchanges;

/// <summary>
/// Compresses one response. The number of concurrent encoders is limited, because each holds 256 KiB of native memory
/// while its client reads. Above the limit, responses are sent uncompressed, which every client accepts.
/// </summary>
internal sealed class GzipEncoder : IDisposable
{
    // 64 MiB in all.
    private const int ConcurrentMax = 256;

    // zlib-ng's level 1 uses fixed codes, and its output for lists of records is twice as long.
    private static readonly ZLibCompressionOptions Fast = new() { CompressionLevel = 2 };

    private static int Concurrent;

    private readonly ResponseBuffer _output = new();
    private readonly GZipStream _gzip;

    private GzipEncoder() => _gzip = new GZipStream(new Output(_output), Fast);

    /// <summary>An encoder; null if too many are in use.</summary>
    public static GzipEncoder? TryCreate()
    {
        if (Interlocked.Increment(ref Concurrent) <= ConcurrentMax)
        {
            return new GzipEncoder();
        }

        Interlocked.Decrement(ref Concurrent);
        return null;
    }

    /// <summary>
    /// Compresses a whole response for caching. This is not limited, because it holds memory only until it returns.
    /// </summary>
    public static byte[] EncodeWhole(ReadOnlySpan<byte> bytes)
    {
        using var output = new MemoryStream();
        using (var gzip = new GZipStream(output, CompressionLevel.Optimal))
        {
            gzip.Write(bytes);
        }

        return output.ToArray();
    }

    /// <summary>Compresses the next part of the response.</summary>
    /// <returns>What is ready to be sent, valid until the next call.</returns>
    public ReadOnlyMemory<byte> Encode(ReadOnlySpan<byte> bytes)
    {
        _output.Restart();
        _gzip.Write(bytes);
        return _output.Written;
    }

    /// <summary>Ends the compressed stream.</summary>
    /// <returns>Its last bytes, valid until the encoder is disposed.</returns>
    public ReadOnlyMemory<byte> Finish()
    {
        _output.Restart();
        _gzip.Dispose();
        return _output.Written;
    }

    public void Dispose()
    {
        _gzip.Dispose();
        _output.Release();
        Interlocked.Decrement(ref Concurrent);
    }

    private sealed class Output(ResponseBuffer buffer) : Stream
    {
        public override bool CanRead => false;

        public override bool CanSeek => false;

        public override bool CanWrite => true;

        public override long Length => throw new NotSupportedException();

        public override long Position
        {
            get => throw new NotSupportedException();
            set => throw new NotSupportedException();
        }

        public override void Write(byte[] bytes, int offset, int count) => Write(bytes.AsSpan(offset, count));

        public override void Write(ReadOnlySpan<byte> bytes)
        {
            bytes.CopyTo(buffer.GetSpan(bytes.Length));
            buffer.Advance(bytes.Length);
        }

        public override void Flush()
        {
            // The bytes are in the buffer already.
        }

        public override int Read(byte[] bytes, int offset, int count) => throw new NotSupportedException();

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();
    }
}
