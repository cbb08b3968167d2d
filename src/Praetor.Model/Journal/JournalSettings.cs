namespace Praetor.Model.Journal;

/// <summary>The block <c>journal</c> of a server's configuration.</summary>
/// <param name="BytesMax">Of all events in memory; 0 turns the journal off.</param>
/// <param name="AgeMax">Older events are dropped.</param>
/// <param name="Prefixes">Valid until an operator sets others through the API.</param>
public sealed record JournalSettings(long BytesMax, TimeSpan AgeMax, JournalPrefixes Prefixes)
{
    public static JournalSettings Off { get; } = new(0, TimeSpan.Zero, JournalPrefixes.Empty);

    public bool IsOn => BytesMax > 0;
}
