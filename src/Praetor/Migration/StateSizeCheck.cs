using Praetor.Foundation.Archives;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Wire;
using Praetor.Migration.Findings;
using Praetor.RestClient;
using Praetor.RestClient.Snapshots;
using Praetor.Server;
using Praetor.Server.Snapshots;
using Praetor.State;

namespace Praetor.Migration;

/// <summary>
/// Finds out whether a cluster's state fits into the default quota of servers with a given amount of memory.
/// </summary>
internal static class StateSizeCheck
{
    private const string Subject = "the state of the datacenter";

    /// <summary>Downloads a snapshot, and loads it as a server would, until the quota is exceeded.</summary>
    /// <returns>Null if the state fits.</returns>
    public static async Task<Finding?> RunAsync(
        SnapshotApi snapshots,
        int memoryMebibytes,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await using var archive = TemporaryFile();
            await using var state = TemporaryFile();
            await snapshots.SaveAsync(archive, new ReadOptions(), cancellationToken);
            archive.Position = 0;
            await SnapshotArchive.ReadAsync(archive, state, long.MaxValue, cancellationToken);
            state.Position = 0;
            return Examine(state, memoryMebibytes);
        }
        catch (Exception failure)
            when (failure
                    is ApiException
                        or IOException
                        or SnapshotArchiveException
                        or WireFormatException
                        or InvalidDataException
            )
        {
            return new Finding(
                Severity.NotChecked,
                Areas.State,
                Subject,
                $"The command could not read a snapshot: {failure.Message}",
                "Use a management token, and make sure that the temporary directory has room for the snapshot."
            );
        }
    }

    private static Finding? Examine(Stream state, int memoryMebibytes)
    {
        const string Remedy =
            "Give the servers more memory, or delete KV entries and services that you no longer need.";

        // .NET gives its heap three quarters of a container's memory.
        var quotaBytes = ServerSettings.DefaultQuotaFor(((long)memoryMebibytes << 20) / 4 * 3);
        var quota = $"the quota of {quotaBytes >> 20} MiB that servers with {memoryMebibytes} MiB have";
        var store = new StateStore();
        if (!StateArchive.Restore(store, state, quotaBytes) || store.Bytes > quotaBytes)
        {
            return new Finding(
                Severity.WouldBreak,
                Areas.State,
                Subject,
                $"The state exceeds {quota}. Praetor would reject writes that enlarge the state.",
                Remedy
            );
        }

        return store.Bytes < quotaBytes * Model.Diagnosis.AgentReport.QuotaWarningShare
            ? null
            : new Finding(
                Severity.BehavesDifferently,
                Areas.State,
                Subject,
                $"The state takes {store.Bytes >> 20} MiB of {quota}, so it has little room to grow.",
                Remedy
            );
    }

    /// <summary>
    /// A snapshot contains secrets. Only this user can read the file, and its name is removed at once.
    /// </summary>
    private static FileStream TemporaryFile()
    {
        var file = new FileStream(Path.GetTempFileName(), FileMode.Open, FileAccess.ReadWrite, FileShare.Delete);
        File.Delete(file.Name);
        return file;
    }
}
