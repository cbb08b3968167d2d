using System.Text.Json;
using Praetor.Foundation.Storage;
using Praetor.Links.Archives;

namespace Praetor.Cli.Snapshots;

/// <summary>The metadata of an archive.</summary>
/// <param name="Json">All of it.</param>
internal sealed record ArchiveMeta(string Id, long Size, ulong Index, ulong Term, int Version, JsonElement Json)
{
    // A small archive can unpack to anything, but only a disk of this size holds one that does not fit.
    private const long StateBytesMax = 1L << 40;

    /// <summary>Reads an archive to its end and checks it whole.</summary>
    /// <param name="state">Gets the state.</param>
    /// <exception cref="SnapshotArchiveException">It is no archive, or damaged.</exception>
    public static async Task<ArchiveMeta> ReadAsync(
        Stream archive,
        Stream state,
        CancellationToken cancellationToken
    ) => Parse(await SnapshotArchive.ReadAsync(archive, state, StateBytesMax, cancellationToken));

    /// <exception cref="SnapshotArchiveException">It is no metadata.</exception>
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
