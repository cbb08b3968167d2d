using Praetor.Model.Encoded;

namespace Praetor.Model.ConfigEntries.Intentions;

/// <summary>
/// Reads and replaces the sources of a <c>service-intentions</c> config entry in their encoded form. When one intention
/// changes, the others keep the fields that only a newer Consul knows. Code that only reads uses
/// <see cref="ServiceIntentions.Sources"/>.
/// </summary>
public static class StoredSources
{
    /// <summary>Creates a destination's config entry without any sources.</summary>
    public static ConfigEntry NewEntry(string destination) =>
        ConfigEntry.Create(ConfigEntryKinds.ServiceIntentions, new ServiceIntentions { Name = destination });

    /// <summary>The sources in their order, in a list that the caller may change.</summary>
    public static List<StoredRecord<IntentionSource>> Read(ConfigEntry entry) =>
        [.. entry.Content.Records("Sources"u8).Select(static source => new StoredRecord<IntentionSource>(source))];

    /// <summary>Replaces the sources, and recomputes the hash.</summary>
    public static ConfigEntry Replace(ConfigEntry entry, IEnumerable<StoredRecord<IntentionSource>> sources)
    {
        var content = entry.Content.With("Sources"u8, [.. sources.Select(static source => source.Content)]);
        return (entry with { Content = content }).WithHash();
    }
}
