using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>How a proxy changes the headers of a request or a response.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HeaderChanges
{
    /// <summary>Appended to the values that a header has.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Add { get; init; }

    /// <summary>Replace the values that a header has.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Set { get; init; }

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Remove { get; init; }

    /// <summary>Whether any header is added, set or removed.</summary>
    public bool ChangesAny() => Add?.Count > 0 || Set?.Count > 0 || Remove?.Count > 0;
}
