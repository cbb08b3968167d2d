using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>A condition on one HTTP header, in a route or an intention. Exactly one of the tests is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HeaderMatch
{
    public string Name { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public bool Present { get; init; }

    [JsonField(OmitEmpty = true)]
    public string Exact { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Prefix { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Suffix { get; init; } = "";

    /// <summary>Only in intentions. From Consul 1.20.1.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string Contains { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Regex { get; init; } = "";

    /// <summary>Whether the condition holds when the test fails.</summary>
    [JsonField(OmitEmpty = true)]
    public bool Invert { get; init; }

    /// <summary>Only in intentions, and not with <see cref="Present"/> or <see cref="Regex"/>. From Consul 1.20.1.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public bool IgnoreCase { get; init; }
}
