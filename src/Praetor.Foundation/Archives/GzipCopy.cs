namespace Praetor.Foundation.Archives;

/// <summary>
/// Copies a gzip file unchanged from a connection that does not announce the file's length. Only the content shows
/// whether the file is complete.
/// </summary>
public static class GzipCopy
{
    private const int BufferBytes = 80 * 1024;

    /// <summary>Copies the input to its end. Both streams stay open.</summary>
    /// <exception cref="IOException">The input ends too early or is damaged; a part of it was written.</exception>
    public static async Task RunAsync(Stream input, Stream output, CancellationToken cancellationToken)
    {
        await using var gzip = new WholeGzipStream(input, copy: output);
        try
        {
            await gzip.CopyToAsync(Stream.Null, BufferBytes, cancellationToken);
        }
        catch (InvalidDataException damaged)
        {
            throw new IOException($"the archive is damaged: {damaged.Message}", damaged);
        }
        catch (EndOfStreamException early)
        {
            throw new IOException("the connection ended before the end of the archive", early);
        }
    }
}
