using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>Settings of all HTTP listeners that take requests for a service.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record MeshIncomingHttp
{
    [JsonField(OmitEmpty = true)]
    public RequestNormalization? RequestNormalization { get; init; }
}

/// <summary>How a proxy changes a request before intentions decide on it. Paths are normalized also without this record.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record RequestNormalization
{
    [JsonField(OmitEmpty = true)]
    public bool InsecureDisablePathNormalization { get; init; }

    [JsonField(OmitEmpty = true)]
    public bool MergeSlashes { get; init; }

    /// <summary>Envoy's name of the action; empty is <c>IMPLEMENTATION_SPECIFIC_DEFAULT</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string PathWithEscapedSlashesAction { get; init; } = "";

    /// <summary>Envoy's name of the action; empty is <c>ALLOW</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string HeadersWithUnderscoresAction { get; init; } = "";

    internal string? Fault() =>
        FaultOf(
            (nameof(PathWithEscapedSlashesAction), PathWithEscapedSlashesAction),
            "IMPLEMENTATION_SPECIFIC_DEFAULT",
            "KEEP_UNCHANGED",
            "REJECT_REQUEST",
            "UNESCAPE_AND_REDIRECT",
            "UNESCAPE_AND_FORWARD"
        )
        ?? FaultOf(
            (nameof(HeadersWithUnderscoresAction), HeadersWithUnderscoresAction),
            "ALLOW",
            "REJECT_REQUEST",
            "DROP_HEADER"
        );

    private static string? FaultOf((string Name, string Value) field, params string[] actions) =>
        field.Value.Length == 0 || actions.Contains(field.Value)
            ? null
            : $"{field.Name} must be one of {string.Join(", ", actions)}";
}
