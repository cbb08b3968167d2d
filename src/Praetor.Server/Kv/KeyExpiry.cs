using Microsoft.Extensions.Logging;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.State;

namespace Praetor.Server.Kv;

/// <summary>The leader task that deletes the KV entries whose TTL has passed.</summary>
/// <remarks>
/// The task keeps no timers. Each round reads the deadlines from the state, so an election or a restore changes no
/// deadline. Each deletion is a <c>delete-cas</c>, which fails if a client has written the key since that read.
/// </remarks>
internal sealed partial class KeyExpiry(
    Proposals proposals,
    StateStore store,
    TimeProvider time,
    ILogger<KeyExpiry> logger
)
{
    // Only one batch is in the Raft log at a time, so another write waits for at most this many deletions.
    private const int BatchMax = 512;

    // With ordinary keys, a batch fits in one log entry. The key that exceeds this limit is the last of its batch.
    private const int KeyBytesMax = 128 * 1024;

    // Clients cannot renew their keys without a leader. This is enough time for them to find the new leader and retry.
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(30);

    // Without this limit, frequent elections would keep a key for ever.
    private static readonly TimeSpan OverdueMax = TimeSpan.FromMinutes(5);

    private bool _hasBacklog;
    private TimeSpan? _graceEnd;

    public void AddTo(LeaderTasks tasks) =>
        tasks.AddRounds(
            term => RoundAsync(tasks, term),
            () => _hasBacklog ? TimeSpan.Zero : null,
            () => _graceEnd = null
        );

    private async ValueTask RoundAsync(LeaderTasks tasks, CancellationToken cancellationToken)
    {
        _hasBacklog = false;
        _graceEnd ??= tasks.Now + GracePeriod;

        // Only a restore replaces a leader's state, and restored keys get no grace period.
        var isInGracePeriod = tasks.Now < _graceEnd && store.ReplacedAt < tasks.EstablishedAt;
        var (batch, hasMore) = FindExpired(time.GetUtcNow(), isInGracePeriod ? tasks.EstablishedAt : 0);
        if (batch.Count == 0)
        {
            return;
        }

        if (await DeleteAsync(batch, cancellationToken) is { } error)
        {
            LogFailed(logger, error.Text);
            return;
        }

        _hasBacklog = hasMore;
    }

    private (List<DirEntry> Batch, bool HasMore) FindExpired(DateTimeOffset now, ulong graceBelowIndex)
    {
        List<DirEntry> batch = [];
        var keyBytes = 0;
        foreach (var entry in store.View().KvListExpiring().TakeWhile(it => it.ExpiresAt?.ToDateTimeOffset() <= now))
        {
            if (entry.ModifyIndex < graceBelowIndex && now - entry.ExpiresAt?.ToDateTimeOffset() < OverdueMax)
            {
                continue;
            }

            if (batch.Count == BatchMax || keyBytes > KeyBytesMax)
            {
                return (batch, true);
            }

            batch.Add(new DirEntry { Key = entry.Key, ModifyIndex = entry.ModifyIndex });
            keyBytes += entry.Key.Length;
        }

        return (batch, false);
    }

    private async Task<RpcError?> DeleteAsync(List<DirEntry> batch, CancellationToken cancellationToken)
    {
        var deletions = batch.Select(static it => new TxnKvOp { Verb = KvOp.DeleteCas, Entry = it });
        var request = new TxnRequest { Ops = [.. deletions.Select(static it => new TxnOp { KV = it })] };
        var result = await proposals.ProposeTxnAsync(request, CommandAuthor.None, cancellationToken);
        if (!result.TryGet(out var response, out var error) || response.Errors is null)
        {
            return error;
        }

        // One rewritten key rolls back the whole transaction. Clients that renew their keys late could defeat every
        // retry too, so each key now gets its own command. Raft still writes these commands to the disk together.
        var errors = await Task.WhenAll(batch.Select(it => DeleteOneAsync(it, cancellationToken)));
        return Array.Find(errors, static it => it is not null);
    }

    private async Task<RpcError?> DeleteOneAsync(DirEntry entry, CancellationToken cancellationToken)
    {
        var request = new KvsRequest { Op = KvOp.DeleteCas, Entry = entry };
        var result = await proposals.ProposeConditionalAsync(
            MessageType.Kvs,
            request,
            CommandAuthor.None,
            cancellationToken
        );
        return result.Error;
    }

    [LoggerMessage(LogLevel.Warning, "Could not delete expired KV entries. The leader will retry: error={Error}")]
    private static partial void LogFailed(ILogger logger, string error);
}
