using Praetor.Model.Encoded;

namespace Praetor.Model.ConfigEntries.Intentions;

/// <summary>
/// Takes the sources out of a <c>service-intentions</c> entry and puts them back, each with its own bytes: when one
/// intention changes, the others keep the fields that only a newer Consul knows. Code that only reads uses
/// <see cref="ServiceIntentions.Sources"/>.
/// </summary>
public static class StoredSources
{
    /// <summary>The entry of a destination before its first source is added.</summary>
    public static ConfigEntry NewEntry(string destination) =>
        ConfigEntry.Of(ConfigEntryKinds.ServiceIntentions, new ServiceIntentions { Name = destination });

    /// <summary>The sources in their order, in a list that the caller may change.</summary>
    public static List<StoredRecord<IntentionSource>> Of(ConfigEntry entry) =>
        [.. entry.Content.Records("Sources"u8).Select(static source => new StoredRecord<IntentionSource>(source))];

    /// <summary>The entry with other sources, and with the hash of its new content.</summary>
    public static ConfigEntry Replace(ConfigEntry entry, IEnumerable<StoredRecord<IntentionSource>> sources)
    {
        var content = entry.Content.With("Sources"u8, [.. sources.Select(static source => source.Content)]);
        return (entry with { Content = content }).WithHash();
    }
}
