using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>How a proxy changes the headers of a request or a response.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HeaderChanges
{
    /// <summary>HTTP headers to append. Existing values of these headers are kept.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Add { get; init; }

    /// <summary>HTTP headers to set. Existing values of these headers are replaced.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Set { get; init; }

    /// <summary>The names of the HTTP headers to remove.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Remove { get; init; }

    /// <summary>Whether any header is added, set or removed.</summary>
    public bool ChangesAny() => Add?.Count > 0 || Set?.Count > 0 || Remove?.Count > 0;
}
