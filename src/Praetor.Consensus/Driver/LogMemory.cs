using Praetor.Consensus.Core;

namespace Praetor.Consensus.Driver;

/// <summary>
/// Divides <see cref="RaftOptions.MemoryBytes"/>. Entries claim their bytes before they enter the core's inbox, which
/// bounds every queue behind it. See "Memory" in docs/internals/raft.md. Thread-safe.
/// </summary>
internal sealed class LogMemory(long bytes, TimeProvider time)
{
    // The objects that carry an entry through the queues.
    private const int EntryOverheadBytes = 512;

    // Sessions, locks and check results are smaller. They have their own budget, so large writes cannot delay them.
    private const int SmallBytesMax = 8 << 10;

    private readonly EntryBudget _small = new(bytes / 8, time);
    private readonly EntryBudget _large = new(bytes / 4, time);

    public long CacheBytes => Math.Min(bytes / 4, CoreOptions.KeptBytesDefault);

    public static long EstimateBytes(ReadOnlyMemory<byte> data) => data.Length + EntryOverheadBytes;

    /// <summary>What an input has claimed when it is in the inbox.</summary>
    public static long GetClaimedBytes(RaftInput input) =>
        input switch
        {
            PendingProposal proposal => proposal.ClaimedBytes,
            RaftInput.Received { Message: RaftMessage.AppendEntries append } => append.Entries.Sum(static it =>
                EstimateBytes(it.Data)
            ),
            _ => 0,
        };

    public EntryBudget BudgetFor(long claim) => claim <= SmallBytesMax ? _small : _large;

    public void Release(Claims claims)
    {
        _small.Release(claims.Small);
        _large.Release(claims.Large);
    }

    /// <inheritdoc cref="EntryBudget.Close"/>
    public void Close()
    {
        _small.Close();
        _large.Close();
    }

    /// <summary>The sum of several claims in each of the two budgets.</summary>
    internal readonly record struct Claims(long Small, long Large)
    {
        public Claims Plus(long claim) =>
            claim <= SmallBytesMax ? new(Small + claim, Large) : new(Small, Large + claim);
    }
}
