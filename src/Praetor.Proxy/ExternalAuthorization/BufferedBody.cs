using System.Buffers;
using Microsoft.AspNetCore.Http;
using Praetor.Sockets;

namespace Praetor.Proxy.ExternalAuthorization;

/// <summary>The part of a request body that an authorization service gets.</summary>
/// <param name="IsPartial">Whether the request body is longer than these bytes.</param>
internal sealed record BufferedBody(ReadOnlyMemory<byte> Bytes, bool IsPartial)
{
    /// <summary>Tells the service whether the body is partial, with <c>true</c> or <c>false</c>.</summary>
    public const string PartialHeader = "x-envoy-auth-partial-body";

    // The buffer grows as bytes arrive, so a client cannot occupy memory by announcing a length.
    private const int ReadLengthMax = 16 * 1024;

    /// <summary>
    /// Reads the start of the body, and replaces the request's stream with one that returns the whole body again.
    /// </summary>
    /// <exception cref="IOException">The body is malformed, or the client has disconnected.</exception>
    public static async Task<BufferedBody> TakeAsync(
        HttpRequest request,
        int lengthMax,
        CancellationToken cancellationToken
    )
    {
        // One byte beyond the limit shows that the body is longer than the limit.
        var buffer = new ArrayBufferWriter<byte>();
        while (buffer.WrittenCount <= lengthMax)
        {
            var wanted = Math.Min(ReadLengthMax, lengthMax + 1 - buffer.WrittenCount);
            var count = await request.Body.ReadAsync(buffer.GetMemory(wanted)[..wanted], cancellationToken);
            if (count == 0)
            {
                break;
            }

            buffer.Advance(count);
        }

        var read = buffer.WrittenMemory;
        request.Body = new ReplayStream(read, request.Body);
        return new BufferedBody(read[..Math.Min(read.Length, lengthMax)], IsPartial: read.Length > lengthMax);
    }

    private sealed class ReplayStream(ReadOnlyMemory<byte> start, Stream rest) : AsyncStream
    {
        private ReadOnlyMemory<byte> _unread = start;

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            if (_unread.IsEmpty)
            {
                return rest.ReadAsync(buffer, cancellationToken);
            }

            var count = Math.Min(buffer.Length, _unread.Length);
            _unread[..count].CopyTo(buffer);
            _unread = count == _unread.Length ? default : _unread[count..];
            return ValueTask.FromResult(count);
        }
    }
}
