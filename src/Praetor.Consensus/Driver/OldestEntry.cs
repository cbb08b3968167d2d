using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Driver;

/// <summary>The oldest entry that the log still has. From any thread.</summary>
internal sealed class OldestEntry(SegmentedLog log, TimeProvider time)
{
    // The bootstrap entry has no timestamp, so the next entry is read too.
    private const long EntriesMax = 2;
    private const int BytesMax = 4096;

    /// <summary>
    /// The time since a leader appended the entry, including any clock skew. Null if the log is empty.
    /// </summary>
    public TimeSpan? Age
    {
        get
        {
            try
            {
                var first = log.First;
                var entries = log.Read(first, first.Plus(EntriesMax - 1), BytesMax) ?? [];
                return entries.Find(static entry => !entry.AppendedAt.IsZero) is { AppendedAt: var appended }
                    ? time.GetUtcNow() - appended.ToDateTimeOffset()
                    : null;
            }
            catch (StorageException)
            {
                // A metric must not stop the node. The log writer detects a failed disk.
                return null;
            }
        }
    }
}
