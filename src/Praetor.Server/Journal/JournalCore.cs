using System.Collections.Immutable;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Journal;
using Praetor.State;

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

    // The last snapshot whose log entries this server has not applied, and whether their events are still being copied.
    private ulong _skippedIndex;
    private bool _awaitsCopy;

    /// <summary>The subjects of the logins whose tokens exist, by accessor ID.</summary>
    public ImmutableSortedDictionary<string, string> Subjects { get; set; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    public KeptKeys Kept { get; private set; } = new(settings.Prefixes);

    private EventQueue KeyValues => _queues[(int)EventGroup.KeysWithValues];

    public JournalView ViewAt(ulong index) =>
        new(index, Array.ConvertAll(_queues, static it => it.View), Kept, Subjects, _skippedIndex, _awaitsCopy);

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
            Subjects = WireMap.From(Subjects),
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
    /// Replaces all events with the saved events up to an index. Replaying the Raft log adds the later events. With a
    /// gap between the saved events and the index, only the subjects are loaded, because a token's subject never changes.
    /// </summary>
    public void Load(SavedJournal saved, ulong index, bool hasGap)
    {
        _clock = null;
        _awaitsCopy = hasGap;
        _skippedIndex = hasGap ? index : _skippedIndex;
        for (var at = 0; at < _queues.Length; at++)
        {
            var part = (hasGap ? null : saved.Queues?.ElementAtOrDefault(at)) ?? SavedEvents.Empty;
            _queues[at].Replace((part.Events ?? []).TakeWhile(it => it.Index <= index), part.KnownSince);
        }

        var later = (saved.Queues ?? []).SelectMany(static it => it.Events ?? []).Where(it => it.Index > index);
        Subjects = JournalPages.AddSubjects(Subjects.SetItems(saved.Subjects ?? WireMap<string>.Empty), later);
        Shrink();
    }

    /// <summary>Forgets the subjects of the tokens that a restored state lacks.</summary>
    public void KeepSubjects(StateView state) =>
        Subjects = Subjects.RemoveRange(Subjects.Keys.Where(it => state.AclTokenByAccessor(it) is null));

    /// <summary>Adds another server's events up to a snapshot, unless a later snapshot has been loaded meanwhile.</summary>
    public void FillGap(ulong index, SavedJournal earlier, StateView state)
    {
        if (!_awaitsCopy || index != _skippedIndex)
        {
            return;
        }

        _awaitsCopy = false;
        var subjects = earlier.Subjects ?? WireMap<string>.Empty;
        foreach (var (queue, part) in _queues.Zip(earlier.Queues ?? []))
        {
            queue.AddSubjects(subjects);
            queue.Prepend(part);
        }

        // The apply loop adds the subject of a token that the state does not have yet.
        Subjects = Subjects.SetItems(subjects.Where(it => state.AclTokenByAccessor(it.Key) is not null));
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

/// <summary>The journal after a log entry.</summary>
/// <param name="Index">The index of that entry.</param>
/// <param name="Queues">One queue for each <see cref="EventGroup"/>.</param>
/// <param name="Kept">The keys whose values are kept.</param>
/// <param name="Subjects">The subjects of the logins whose tokens exist, by accessor ID.</param>
/// <param name="SkippedIndex">The last snapshot whose log entries this server has not applied itself, or 0.</param>
/// <param name="AwaitsCopy">Whether the server is still fetching the events up to that snapshot.</param>
internal sealed record JournalView(
    ulong Index,
    EventQueueView[] Queues,
    KeptKeys Kept,
    ImmutableSortedDictionary<string, string> Subjects,
    ulong SkippedIndex,
    bool AwaitsCopy
);
