using Praetor.Foundation.Wire;

namespace Praetor.Model.Journal;

/// <summary>A server's journal on its disk.</summary>
[WireRecord]
public sealed partial record SavedJournal
{
    /// <summary>The last log entry that it covers.</summary>
    public ulong Index { get; init; }

    public IReadOnlyList<SavedEvents>? Queues { get; init; }

    /// <summary>The subjects of the logins whose tokens exist, by accessor ID.</summary>
    public IReadOnlyDictionary<string, string>? Subjects { get; init; }
}

/// <summary>The events of one queue, the oldest first.</summary>
[WireRecord]
public sealed partial record SavedEvents
{
    public GoTime KnownSince { get; init; } = GoTime.Zero;

    public IReadOnlyList<JournalEvent>? Events { get; init; }
}
