using Microsoft.Extensions.Logging;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.Server.Requests;
using Praetor.Server.Snapshots;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Backups;

/// <summary>
/// The leader's task to take the backups of <see cref="BackupPlans.Find"/>. It needs no token.
/// </summary>
internal sealed partial class LeaderBackups(
    SnapshotHandlers snapshots,
    RaftNode raft,
    Proposals proposals,
    StateStore store,
    ServerDirectory servers,
    ServerSettings settings,
    ServerSeams seams,
    ILogger<LeaderBackups> logger
) : IBackupSource
{
    // The backup store is reused across terms, because it tracks which of its operations still hang.
    private (BackupPlace Place, IBackupStore Files)? _opened;
    private volatile BackupJob? _job;

    /// <summary>
    /// The error of the last backup. Empty if the backup succeeded, or if this server takes no backups.
    /// </summary>
    public string Failure => _job?.Failure ?? "";

    public void AddTo(LeaderTasks tasks)
    {
        if (seams.CreateBackupStore is { } storeOf)
        {
            tasks.Add("backups", term => FollowPlansAsync(storeOf, term));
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

        // An old Consul server would crash on this log entry.
        if (!servers.HasServerWithoutFeatures())
        {
            var recorded = await proposals.ProposeAsync(
                MessageType.SystemMetadata,
                BackupRecords.CreateCommand(backup),
                CommandAuthor.None,
                cancellationToken
            );
            if (recorded.Error is { } failure)
            {
                throw new IOException(failure.Text);
            }
        }

        var request = new KvsRequest
        {
            Datacenter = settings.Datacenter,
            Op = KvOp.Set,
            Entry = new DirEntry { Key = GoodBackup.Key, Value = (backup with { KeysHash = "" }).ToJson() },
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

    /// <summary>Runs a job for the current plan, and replaces the job whenever the plan changes.</summary>
    private async Task FollowPlansAsync(Func<BackupPlace, IBackupStore> storeOf, CancellationToken term)
    {
        while (true)
        {
            using var watch = new WatchSet();
            using var outdated = CancellationTokenSource.CreateLinkedTokenSource(term);
            var state = store.View();
            var job =
                !BackupPlans.IsPaused(state, watch) && BackupPlans.Find(settings, state, watch) is { } plan
                    ? RunJobAsync(plan, BackupPlans.IsEncrypted(state, watch), storeOf, outdated)
                    : Task.CompletedTask;
            await watch.WaitAsync(outdated.Token);
            outdated.Cancel();
            await job;
            term.ThrowIfCancellationRequested();
        }
    }

    private async Task RunJobAsync(
        BackupPlan plan,
        bool isEncrypted,
        Func<BackupPlace, IBackupStore> storeOf,
        CancellationTokenSource outdated
    )
    {
        try
        {
            var files = _opened is { } opened && opened.Place == plan.Place ? opened.Files : storeOf(plan.Place);
            _opened = (plan.Place, files);
            LogPlan(logger, plan.Place, GoDuration.From(plan.Interval));
            var last = BackupRecords.Last(settings, store.View());
            var identity = new BackupIdentity(store, settings, seams);

            // Both files of an encrypted backup must have the same key, even if the key is replaced between them.
            string? recipient = null;
            _job = new BackupJob(plan, files, this, seams.Time)
            {
                CreateEnvelope = isEncrypted ? () => identity.CreateEnvelope(recipient = identity.PublicKey) : null,
                SealIdentity = hash => identity.Seal(recipient ?? identity.PublicKey, hash, raft.View.Configuration),
                HashKeys = identity.HashKeys,
            };
            await _job.RunAsync(last, failuresMax: 0, outdated.Token);
        }
        catch (OperationCanceledException) when (outdated.IsCancellationRequested)
        {
            // The plan has changed, or the term has ended.
        }
        finally
        {
            _job = null;

            // After an unexpected exception, the caller must stop waiting for a change, and observe the exception.
            outdated.Cancel();
        }
    }

    [LoggerMessage(LogLevel.Information, "The leader takes automatic backups: location={Location} interval={Interval}")]
    private static partial void LogPlan(ILogger logger, BackupPlace location, GoDuration interval);

    [LoggerMessage(LogLevel.Information, "Saved and verified the backup {Address}")]
    private static partial void LogSaved(ILogger logger, string address);

    [LoggerMessage(LogLevel.Warning, "{Failure}. The leader will retry. See docs/howto/take-backups.md")]
    private static partial void LogFailed(ILogger logger, string failure);
}
