using System.Buffers;
using System.IO.Pipelines;

namespace Praetor.Http.Exchanges;

/// <summary>The result of reading a body with a size limit.</summary>
/// <param name="Bytes">The body; null when it was too large.</param>
/// <param name="DeclaredLength">The Content-Length, or null when the body came in chunks.</param>
internal readonly record struct RequestBody(byte[]? Bytes, long? DeclaredLength)
{
    /// <summary>Reads a whole body, but stops once it exceeds the limit, regardless of its declared length.</summary>
    public static async ValueTask<RequestBody> ReadAsync(
        ApiExchange exchange,
        PipeReader reader,
        long? declaredLength,
        long lengthMax,
        CancellationToken cancellationToken
    )
    {
        if (declaredLength > lengthMax)
        {
            return new RequestBody(null, declaredLength);
        }

        // All at once, so that a request which waits for memory holds none.
        await exchange.HoldBodyAsync(declaredLength ?? 0);
        while (true)
        {
            exchange.RequestClaim?.BeginTransfer(exchange.Close);
            var read = await reader.ReadAsync(cancellationToken);
            if (read.Buffer.Length > lengthMax)
            {
                reader.AdvanceTo(read.Buffer.Start);
                return new RequestBody(null, declaredLength);
            }

            var bytes = read.IsCompleted ? read.Buffer.ToArray() : null;
            var length = read.Buffer.Length;
            reader.AdvanceTo(bytes is null ? read.Buffer.Start : read.Buffer.End, read.Buffer.End);
            await exchange.HoldBodyAsync(declaredLength ?? length);
            if (bytes is not null)
            {
                exchange.RequestClaim?.EndTransfer();
                return new RequestBody(bytes, declaredLength);
            }
        }
    }
}
