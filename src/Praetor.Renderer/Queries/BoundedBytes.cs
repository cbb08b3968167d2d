using Praetor.Templates.Values;

namespace Praetor.Renderer.Queries;

/// <summary>Reads a possibly endless stream, up to the maximum length of a string in a template.</summary>
internal static class BoundedBytes
{
    /// <exception cref="IOException">Reading fails, or the stream exceeds the limit.</exception>
    public static async Task<byte[]> ToEndAsync(Stream stream, CancellationToken cancellationToken)
    {
        var (bytes, buffer) = (new MemoryStream(), new byte[16 * 1024]);
        for (int count; (count = await stream.ReadAsync(buffer, cancellationToken)) > 0; )
        {
            bytes.Write(
                buffer,
                0,
                bytes.Length + count <= GoValues.LengthMax
                    ? count
                    : throw new IOException($"exceeded maximum length ({GoValues.LengthMax})")
            );
        }

        return bytes.ToArray();
    }
}
