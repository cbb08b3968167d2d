using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Wire;
using Praetor.RestClient;

namespace Praetor.Cli.Snapshots;

/// <summary>A command that shows what an archive holds, and needs no agent.</summary>
internal abstract class ArchiveReadingCommand : Command
{
    // The state of a snapshot in a server's data directory, with its metadata beside it.
    private const string StateName = "state.bin";
    private const string MetaName = "meta.json";

    /// <summary>
    /// Reads and verifies a whole archive. A file named <c>state.bin</c> is read as a server's Raft snapshot instead.
    /// </summary>
    /// <param name="context">Gets the error if it cannot be read.</param>
    /// <param name="path">The file.</param>
    /// <param name="state">Gets the state.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    /// <returns>The metadata; null if the file cannot be read.</returns>
    protected static async Task<ArchiveMeta?> ReadAsync(
        CommandContext context,
        string path,
        Stream state,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await using var file = HostFile.OpenRead(path);
            if (Path.GetFileName(path) != StateName)
            {
                var reading = ArchiveMeta.ReadAsync(file, state, cancellationToken);
                // Records that are printed to the terminal show the progress already.
                if (state is ArchiveStatistics || !context.Output.IsTerminal)
                {
                    await ProgressLine.ShowAsync(context, reading, () => $"Reading snapshot {ProgressLine.Bar(file)}");
                }

                return await reading;
            }

            var metaPath = Path.Combine(Path.GetDirectoryName(path) ?? "", MetaName);
            var meta = ArchiveMeta.Parse(await HostFile.ReadAllBytesAsync(metaPath, cancellationToken));
            if (file.CanSeek && file.Length != meta.Size)
            {
                throw new SnapshotArchiveException($"{StateName} does not have the size that {MetaName} specifies");
            }

            await file.CopyToAsync(state, cancellationToken);
            return meta;
        }
        catch (Exception damaged) when (damaged is SnapshotArchiveException or WireFormatException)
        {
            Fail(context, $"Error reading snapshot: {damaged.Message}");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            Fail(context, $"Error opening snapshot file: {FileFailure.Opening(path, failure)}");
        }

        return null;
    }
}
