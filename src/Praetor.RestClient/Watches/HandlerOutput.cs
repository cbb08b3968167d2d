using System.Text;

namespace Praetor.RestClient.Watches;

/// <summary>
/// Reads the output of a watch handler, which may have any length, and keeps its beginning for the log.
/// </summary>
internal static class HandlerOutput
{
    private const int KeptMax = 4096;

    /// <summary>Reads to the end.</summary>
    /// <returns>The beginning; bytes that are not UTF-8 become U+FFFD.</returns>
    public static async Task<string> ReadAsync(Stream stream, CancellationToken cancellationToken)
    {
        var kept = new MemoryStream();
        var buffer = new byte[KeptMax];
        while (await stream.ReadAsync(buffer, cancellationToken) is var length and > 0)
        {
            kept.Write(buffer, 0, Math.Min(length, KeptMax - (int)kept.Length));
        }

        return Encoding.UTF8.GetString(kept.GetBuffer(), 0, (int)kept.Length);
    }
}
