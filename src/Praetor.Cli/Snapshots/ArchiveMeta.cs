using System.Text.Json;
using Praetor.Foundation.Archives;
using Praetor.Foundation.Storage;

namespace Praetor.Cli.Snapshots;

/// <summary>The metadata of an archive.</summary>
/// <param name="Json">The complete metadata.</param>
internal sealed record ArchiveMeta(string Id, long Size, ulong Index, ulong Term, int Version, JsonElement Json)
{
    // Bounds decompression, because a small archive can expand to any size. A real state above this limit would need a
    // disk of more than 1 TiB.
    private const long StateBytesMax = 1L << 40;

    /// <summary>Reads and verifies a whole archive.</summary>
    /// <param name="state">Gets the state.</param>
    /// <exception cref="SnapshotArchiveException">The input is not an archive, or is damaged.</exception>
    public static async Task<ArchiveMeta> ReadAsync(
        Stream archive,
        Stream state,
        CancellationToken cancellationToken
    ) => Parse(await SnapshotArchive.ReadAsync(archive, state, StateBytesMax, cancellationToken));

    /// <exception cref="SnapshotArchiveException">The metadata is malformed.</exception>
    public static ArchiveMeta Parse(byte[] json)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            var meta = document.RootElement.Clone();
            return new ArchiveMeta(
                meta.GetProperty("ID").GetString() ?? "",
                meta.GetProperty(nameof(Size)).GetInt64(),
                meta.GetProperty(nameof(Index)).GetUInt64(),
                meta.GetProperty(nameof(Term)).GetUInt64(),
                meta.GetProperty(nameof(Version)).GetInt32(),
                meta
            );
        }
        catch (Exception malformed)
            when (malformed is JsonException or KeyNotFoundException or InvalidOperationException or FormatException)
        {
            throw new SnapshotArchiveException(
                $"failed to read snapshot file: failed to decode snapshot metadata: {malformed.Message}",
                malformed
            );
        }
    }
}
