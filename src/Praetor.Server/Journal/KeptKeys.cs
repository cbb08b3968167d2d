using System.Text;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Journal;
using Praetor.Model.Json;
using Praetor.Model.Operations;

namespace Praetor.Server.Journal;

/// <summary>Decides whether the values of a key are kept. Pure.</summary>
internal sealed class KeptKeys(JournalPrefixes prefixes)
{
    /// <summary>
    /// The system metadata key that holds the operator's prefixes. Consul preserves this entry without reading it.
    /// </summary>
    public const string MetadataKey = "praetor-journal-prefixes";

    // Sorted with the longest prefix first. The sort is stable, so Except wins if Keep has the same prefix.
    private readonly (ByteString Prefix, bool IsKept)[] _rules =
    [
        .. (prefixes.Except ?? [])
            .Select(static it => (Prefix: ByteString.From(it), IsKept: false))
            .Concat((prefixes.Keep ?? []).Select(static it => (Prefix: ByteString.From(it), IsKept: true)))
            .OrderByDescending(static it => it.Prefix.Length),
    ];

    public JournalPrefixes Prefixes { get; } = new() { Keep = prefixes.Keep ?? [], Except = prefixes.Except ?? [] };

    public static KeptKeys Load(SystemMetadataEntry? stored, JournalSettings settings)
    {
        try
        {
            return new(
                stored is null
                    ? settings.Prefixes
                    : settings.Over(GoJson.Decode<JournalPrefixes>(Encoding.UTF8.GetBytes(stored.Value)))
            );
        }
        catch (JsonFormatException)
        {
            // A restored snapshot can contain invalid prefixes. The safe fallback is to keep no values.
            return new(JournalPrefixes.Empty);
        }
    }

    public SystemMetadataEntry ToMetadata() =>
        new() { Key = MetadataKey, Value = Encoding.UTF8.GetString(GoJson.Encode(Prefixes, GoJson.Compact)) };

    public bool Includes(ByteString key)
    {
        foreach (var (prefix, isKept) in _rules)
        {
            if (key.StartsWith(prefix.Span))
            {
                return isKept;
            }
        }

        return false;
    }
}
