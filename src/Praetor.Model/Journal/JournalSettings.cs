namespace Praetor.Model.Journal;

/// <summary>The block <c>journal</c> of a server's configuration.</summary>
/// <param name="BytesMax">The memory limit for all events. 0 disables the journal.</param>
/// <param name="AgeMax">Older events are dropped.</param>
/// <param name="Prefixes">The configured prefixes, or the defaults.</param>
public sealed record JournalSettings(long BytesMax, TimeSpan AgeMax, JournalPrefixes Prefixes)
{
    public static JournalSettings Off { get; } = new(0, TimeSpan.Zero, JournalPrefixes.Empty);

    public bool IsOn => BytesMax > 0;

    /// <summary>The lists that a configuration file sets. A list that no file sets is null.</summary>
    public JournalPrefixes Local { get; init; } = JournalPrefixes.Empty;

    /// <summary>The prefixes that apply: a configured list takes precedence over the stored list.</summary>
    public JournalPrefixes Over(JournalPrefixes stored) =>
        new() { Keep = Local.Keep ?? stored.Keep ?? [], Except = Local.Except ?? stored.Except ?? [] };
}
