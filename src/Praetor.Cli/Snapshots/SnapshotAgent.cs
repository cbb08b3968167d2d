using System.Globalization;
using System.Net;
using Praetor.Cli.Running;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Loops;
using Praetor.Model.Kv;
using Praetor.RestClient;
using Praetor.RestClient.Locks;

namespace Praetor.Cli.Snapshots;

/// <summary>
/// Runs a <see cref="BackupJob"/> over an agent's HTTP API while it holds the lock, and logs to standard output.
/// </summary>
internal sealed class SnapshotAgent(ApiClient client, ReadOptions reading, BackupPlan plan, CommandContext context)
    : IBackupSource
{
    // The delay before the next attempt to acquire the lock. It lets another process take a lock that this process has
    // released.
    public static readonly Backoff Retries = new(TimeSpan.FromSeconds(2), TimeSpan.FromMinutes(1));

    // With these retries, the lock survives an election or a restart of the agent.
    private static readonly LockSettings Locking = new() { SessionName = "Consul snapshot agent", MonitorRetries = 10 };

    private int _failures;

    // The lock that was last acquired, if it has the key at which the servers look for a record.
    private ExclusiveLock? _defaultLock;

    private BackupJob Job => new(plan, context.CreateBackupStore(plan.Place), this, context.Clock);

    /// <summary>False if the backup has failed, or was interrupted.</summary>
    public async Task<bool> TryBackUpOnceAsync(CancellationToken ended)
    {
        try
        {
            return await Job.TryBackUpAsync(ended) is not null;
        }
        catch (OperationCanceledException) when (ended.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>
    /// Runs until a signal arrives, and then returns true. It retries forever, because the agent may be down for a long
    /// time.
    /// </summary>
    public async Task<bool> RunAsync(string lockKey, int failuresMax, CancellationToken ended)
    {
        try
        {
            while (true)
            {
                Warn(await LeadAsync(lockKey, failuresMax, ended));
                await Task.Delay(Retries.After(++_failures), context.Clock, ended);
            }
        }
        catch (OperationCanceledException) when (ended.IsCancellationRequested)
        {
            return true;
        }
    }

    public void Warn(string failure) => Log("WARN", failure);

    Task IBackupSource.WriteArchiveAsync(Stream output, CancellationToken cancellationToken) =>
        RequestAsync(client.Snapshots.SaveAsync(output, reading, cancellationToken));

    Task IBackupSource.ReportAsync(GoodBackup backup, CancellationToken cancellationToken)
    {
        _failures = 0;
        Log("INFO", $"Saved and verified the backup {backup.Address}");
        return RequestAsync(RecordAsync(backup.ToJson(), cancellationToken));
    }

    private async Task RecordAsync(byte[] record, CancellationToken cancellationToken)
    {
        try
        {
            await client.Kv.PutAsync(new DirEntry { Key = GoodBackup.Key, Value = record }, cancellationToken);
        }
        catch (ApiException denial) when (denial.Status == HttpStatusCode.Forbidden && _defaultLock is { } held)
        {
            await held.WriteAsync(record, cancellationToken);
        }
    }

    /// <summary>Acquires the lock, and takes backups until the lock is lost or released. Returns the reason.</summary>
    private async Task<string> LeadAsync(string lockKey, int failuresMax, CancellationToken ended)
    {
        try
        {
            await using var held = new ExclusiveLock(client, lockKey, Locking, context.Clock) { KeepsValue = true };
            Log("INFO", "Waiting to obtain leadership...");
            await held.AcquireAsync(ended, ended);
            Log("INFO", "Obtained leadership");
            _defaultLock = lockKey == GoodBackup.LockKey ? held : null;
            try
            {
                return await WorkAsync(held, failuresMax, ended);
            }
            finally
            {
                // Release the lock, so that the next process need not wait for the lock delay. If that fails, the
                // session expires after its TTL.
                await held.ReleaseAsync()
                    .WaitAsync(Retries.First, context.Clock, CancellationToken.None)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
        catch (ApiException failure)
        {
            return $"The request to the agent for the lock {lockKey} or for {GoodBackup.Key} failed, will retry: "
                + $"{failure.Message}";
        }
    }

    private async Task<string> WorkAsync(ExclusiveLock held, int failuresMax, CancellationToken ended)
    {
        var last = await LastBackupAsync(ended);
        if (last is null)
        {
            await held.WriteAsync(GoodBackup.Pending(plan.Interval).ToJson(), ended);
        }

        using var over = CancellationTokenSource.CreateLinkedTokenSource(ended);
        var (working, lost) = (Job.RunAsync(last, failuresMax, over.Token), held.WaitUntilLostAsync(over.Token));
        var first = await Task.WhenAny(working, lost);
        over.Cancel();
        await Task.WhenAll(working, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await first;
        return first == lost
            ? $"Lost leadership: {await lost}"
            : "Gave up leadership after too many failures, so that another snapshot agent can try";
    }

    /// <summary>
    /// A token that was made for Consul's snapshot agent may not read the key. The lock then has the record.
    /// </summary>
    private async Task<GoodBackup?> LastBackupAsync(CancellationToken ended)
    {
        try
        {
            var entry = (await client.Kv.GetAsync(GoodBackup.Key, new ReadOptions(), ended)).Value;
            return GoodBackup.FromJson(entry?.Value ?? default);
        }
        catch (ApiException rejection) when (rejection.Status == HttpStatusCode.Forbidden)
        {
            return GoodBackup.FromJson(_defaultLock?.KeptValue) is { IsPending: false } last ? last : null;
        }
    }

    private static async Task RequestAsync(Task request)
    {
        try
        {
            await request;
        }
        catch (ApiException rejected)
        {
            throw new IOException(rejected.Message, rejected);
        }
    }

    private void Log(string level, string text) =>
        context.Output.Log(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{context.Clock.GetUtcNow():yyyy-MM-dd'T'HH:mm:ss.fff'Z'} [{level}] {text}"
            )
        );
}
