using Microsoft.Extensions.Logging;
using Praetor.Foundation.Storage;
using Praetor.Links.Backups;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.Server.Snapshots;
using Praetor.State;

namespace Praetor.Server.Backups;

/// <summary>
/// The leader's task to take the backups of the configuration's block <c>backups</c>. It needs no token.
/// </summary>
internal sealed partial class LeaderBackups(
    SnapshotHandlers snapshots,
    Proposals proposals,
    StateStore store,
    ServerSettings settings,
    ServerSeams seams,
    ILogger<LeaderBackups> logger
) : IBackupSource
{
    /// <summary>
    /// The last good backup of a leader or of a snapshot agent; null if there is none. From any thread.
    /// </summary>
    public static GoodBackup? LastIn(StateStore store) =>
        GoodBackup.FromJson(store.View().KvGet(null, GoodBackup.Key).Value?.Value ?? default);

    public void AddTo(LeaderTasks tasks)
    {
        if (settings.Backups is { } plan && seams.BackupStore is { } files)
        {
            var job = new BackupJob(plan, files, this, seams.Time);
            tasks.Add("backups", term => job.RunAsync(LastIn(store), failuresMax: 0, term));
        }
    }

    async Task IBackupSource.WriteArchiveAsync(Stream output, CancellationToken cancellationToken)
    {
        if (!(await snapshots.SaveOwnStateAsync(cancellationToken)).TryGet(out var saved, out var error))
        {
            throw new IOException(error.Text);
        }

        try
        {
            await using (saved)
            {
                await saved.WriteArchiveAsync(output, cancellationToken);
            }
        }
        catch (StorageException unreadable)
        {
            throw new IOException(unreadable.Message, unreadable);
        }
    }

    async Task IBackupSource.ReportAsync(GoodBackup backup, CancellationToken cancellationToken)
    {
        LogSaved(logger, backup.Address);
        var request = new KvsRequest
        {
            Datacenter = settings.Datacenter,
            Op = KvOp.Set,
            Entry = new DirEntry { Key = GoodBackup.Key, Value = backup.ToJson() },
        };
        if (
            (
                await proposals.ProposeConditionalAsync(MessageType.Kvs, request, CommandAuthor.None, cancellationToken)
            ).Error is
            { } error
        )
        {
            throw new IOException(error.Text);
        }
    }

    void IBackupSource.Warn(string failure) => LogFailed(logger, failure);

    [LoggerMessage(EventId = 5971, Level = LogLevel.Information, Message = "Saved and verified the backup {Address}")]
    private static partial void LogSaved(ILogger logger, string address);

    [LoggerMessage(
        EventId = 5972,
        Level = LogLevel.Warning,
        Message = "{Failure}. The leader will retry. See docs/howto/take-backups.md"
    )]
    private static partial void LogFailed(ILogger logger, string failure);
}
