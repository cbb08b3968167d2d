using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Journal;

namespace Praetor.Server.Journal;

/// <summary>
/// Holds a server's journal events, limited by total size and age. Its only clock is the timestamps of log entries.
/// Pure.
/// </summary>
internal sealed class JournalCore(JournalSettings settings)
{
    /// <summary>The action of a KV event that removes kept values from the journal.</summary>
    public const string Purged = "purged";
    public const string PurgedTree = "purged-tree";

    // An event that would take more than this share of the journal is kept without its values.
    private const int EventShareDivisor = 8;

    // KV keys have no length limit. A longer key is truncated, and its values are not kept.
    private const int NameLengthMax = 4096;

    // A longer gap between two entries may be a jump of the leader's clock.
    private const long GapSecondsMax = 2 * 60 * 60;

    private readonly EventQueue[] _queues =
    [
        .. Enumerable.Range(0, EventGroups.Count).Select(static _ => new EventQueue()),
    ];

    // Last is the time of the last log entry, and Believed is the expiry clock. Both are in Unix seconds.
    private (long Last, long Believed)? _clock;

    public KeptKeys Kept { get; private set; } = new(settings.Prefixes);

    private EventQueue KeyValues => _queues[(int)EventGroup.KeysWithValues];

    public JournalView ViewAt(ulong index) => new(index, Array.ConvertAll(_queues, static it => it.View), Kept);

    /// <summary>Advances the clock to the time of a log entry. Call this before adding the entry's events.</summary>
    /// <remarks>
    /// After a long gap between log entries, the expiry clock catches up at twice the normal speed instead of jumping.
    /// One wrong timestamp therefore cannot erase the journal. Meanwhile, reads hide the expired events.
    /// </remarks>
    public void Advance(GoTime now)
    {
        var newest = _clock is null ? _queues.Max(static it => it.View.Events.LastOrDefault()?.Time.Seconds) : null;
        var (last, believed) = _clock ?? (newest ?? now.Seconds, newest ?? now.Seconds);
        believed += Math.Clamp(now.Seconds - believed, 0, 2 * Math.Clamp(now.Seconds - last, 0, GapSecondsMax));
        _clock = (now.Seconds, believed);
        var oldest = Math.Min(believed, now.Seconds) - (long)settings.AgeMax.TotalSeconds;
        foreach (var queue in _queues)
        {
            queue.KnownSince = queue.KnownSince.IsZero ? now : queue.KnownSince;
            while (queue.Oldest?.Time.Seconds < oldest)
            {
                queue.DropOldest();
            }
        }
    }

    public static bool IsPurge(JournalEvent it) => it is { Action: Purged or PurgedTree, Kind: JournalKinds.Key };

    public void Add(JournalEvent added)
    {
        if (IsPurge(added))
        {
            Purge(added);
        }

        if (added.Name.Length > NameLengthMax)
        {
            added = EventQueue.WithoutValues(added) with { Name = ByteString.Copy(added.Name.Span[..NameLengthMax]) };
        }

        var isTooLarge = added.HasValues && EventQueue.EstimateBytes(added) > settings.BytesMax / EventShareDivisor;
        _queues[(int)EventGroups.Get(added.Kind, added.HasValues)]
            .Add(isTooLarge ? EventQueue.WithoutValues(added) : added);
        Shrink();
    }

    /// <summary>Sets the keys whose values are kept, and removes the values of all other keys.</summary>
    public void Keep(KeptKeys kept)
    {
        Kept = kept;
        KeyValues.RemoveValues(it => !kept.Includes(it.Name));
    }

    public SavedJournal Save(ulong index) =>
        new()
        {
            Index = index,
            Queues = Array.ConvertAll(
                _queues,
                static it => new SavedEvents
                {
                    KnownSince = it.KnownSince,
                    Events = [.. it.View.Events.OfType<JournalEvent>()],
                }
            ),
        };

    /// <summary>
    /// Fills an empty journal with the saved events up to an index. Replaying the Raft log adds the later events.
    /// </summary>
    public void Load(SavedJournal saved, ulong index)
    {
        foreach (var (queue, part) in _queues.Zip(saved.Queues ?? []))
        {
            queue.KnownSince = part.KnownSince;
            foreach (var it in (part.Events ?? []).TakeWhile(it => it.Index <= index))
            {
                queue.Add(it);
            }
        }

        Shrink();
    }

    private void Purge(JournalEvent purge) =>
        KeyValues.RemoveValues(it =>
            purge.Action == PurgedTree ? it.Name.StartsWith(purge.Name.Span) : it.Name == purge.Name
        );

    private void Shrink()
    {
        while (true)
        {
            var (bytes, largest) = (0L, _queues[0]);
            foreach (var queue in _queues)
            {
                bytes += queue.Bytes;
                largest = queue.Bytes > largest.Bytes ? queue : largest;
            }

            if (bytes <= settings.BytesMax)
            {
                return;
            }

            largest.DropOldest();
        }
    }
}

/// <summary>The journal after the log entry with that index, with a queue for each <see cref="EventGroup"/>.</summary>
internal sealed record JournalView(ulong Index, EventQueueView[] Queues, KeptKeys Kept);
