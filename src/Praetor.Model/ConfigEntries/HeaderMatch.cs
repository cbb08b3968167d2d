using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>A condition on one HTTP header, in a route or an intention. Exactly one of the tests is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HeaderMatch
{
    /// <summary>
    /// The name of the HTTP header. Also set exactly one of <c>Present</c>, <c>Exact</c>, <c>Prefix</c>, <c>Suffix</c>,
    /// <c>Contains</c> and <c>Regex</c>. This field is required.
    /// </summary>
    public string Name { get; init; } = "";

    /// <summary>Matches if the request has the header, with any value.</summary>
    [JsonField(OmitEmpty = true)]
    public bool Present { get; init; }

    /// <summary>Matches if the value equals this text.</summary>
    [JsonField(OmitEmpty = true)]
    public string Exact { get; init; } = "";

    /// <summary>Matches if the value starts with this text.</summary>
    [JsonField(OmitEmpty = true)]
    public string Prefix { get; init; } = "";

    /// <summary>Matches if the value ends with this text.</summary>
    [JsonField(OmitEmpty = true)]
    public string Suffix { get; init; } = "";

    /// <summary>Matches if the value contains this text. Only intentions support this field.</summary>
    /// <remarks>Consul added this field in version 1.20.1.</remarks>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string Contains { get; init; } = "";

    /// <summary>Matches if the whole value matches this regular expression (RE2 syntax).</summary>
    [JsonField(OmitEmpty = true)]
    public string Regex { get; init; } = "";

    /// <summary>Whether the result of the comparison is reversed.</summary>
    [JsonField(OmitEmpty = true)]
    public bool Invert { get; init; }

    /// <summary>
    /// Whether <c>Exact</c>, <c>Prefix</c>, <c>Suffix</c> and <c>Contains</c> ignore case. Only intentions support this
    /// field.
    /// </summary>
    /// <remarks>Consul added this field in version 1.20.1.</remarks>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public bool IgnoreCase { get; init; }
}
