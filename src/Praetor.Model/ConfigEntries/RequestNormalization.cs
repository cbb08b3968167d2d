using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>Settings of all HTTP listeners that accept requests for a service.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record MeshIncomingHttp
{
    /// <summary>
    /// Defines how a proxy normalizes a request before it evaluates intentions. Paths are normalized even if this field
    /// is not set.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public RequestNormalization? RequestNormalization { get; init; }
}

/// <summary>
/// How a proxy normalizes a request before it evaluates intentions. Paths are normalized even without this record.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record RequestNormalization
{
    /// <summary>
    /// Turns off the normalization of paths. A client can then bypass an intention with a path such as
    /// <c>/public/../admin</c>.
    /// </summary>
    public bool InsecureDisablePathNormalization { get; init; }

    /// <summary>Whether consecutive slashes in a path are replaced by one slash.</summary>
    public bool MergeSlashes { get; init; }

    /// <summary>
    /// What happens to a path with an escaped slash, such as <c>%2F</c>. Besides the default, the values are
    /// <c>KEEP_UNCHANGED</c>, <c>REJECT_REQUEST</c>, <c>UNESCAPE_AND_REDIRECT</c> and <c>UNESCAPE_AND_FORWARD</c>. The
    /// default is <c>IMPLEMENTATION_SPECIFIC_DEFAULT</c>.
    /// </summary>
    public string PathWithEscapedSlashesAction { get; init; } = "";

    /// <summary>
    /// What happens to an HTTP header whose name contains an underscore. The values are <c>ALLOW</c>,
    /// <c>REJECT_REQUEST</c> and <c>DROP_HEADER</c>. The default is <c>ALLOW</c>.
    /// </summary>
    public string HeadersWithUnderscoresAction { get; init; } = "";

    internal string? Fault() =>
        Validate(
            (nameof(PathWithEscapedSlashesAction), PathWithEscapedSlashesAction),
            "IMPLEMENTATION_SPECIFIC_DEFAULT",
            "KEEP_UNCHANGED",
            "REJECT_REQUEST",
            "UNESCAPE_AND_REDIRECT",
            "UNESCAPE_AND_FORWARD"
        )
        ?? Validate(
            (nameof(HeadersWithUnderscoresAction), HeadersWithUnderscoresAction),
            "ALLOW",
            "REJECT_REQUEST",
            "DROP_HEADER"
        );

    private static string? Validate((string Name, string Value) field, params string[] actions) =>
        field.Value.Length == 0 || actions.Contains(field.Value)
            ? null
            : $"{field.Name} must be one of {string.Join(", ", actions)}";
}
