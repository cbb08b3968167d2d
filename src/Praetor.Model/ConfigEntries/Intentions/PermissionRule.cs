using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Intentions;

/// <summary>Allows or denies some of the HTTP requests of a source.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record PermissionRule
{
    /// <summary><c>allow</c> or <c>deny</c>.</summary>
    public string Action { get; init; } = "";

    [FieldName("HTTP")]
    [JsonField(OmitEmpty = true)]
    public HttpPermissionMatch? Http { get; init; }

    [FieldName("JWT")]
    [JsonField(OmitEmpty = true)]
    public JwtRequirement? Jwt { get; init; }

    internal PermissionRule Normalize() =>
        Http?.Methods is { } methods
            ? this with
            {
                Http = Http with { Methods = [.. methods.Select(static it => it.ToUpperInvariant())] },
            }
            : this;
}

/// <summary>A request matches if all conditions that are set hold. At most one of the three paths is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HttpPermissionMatch
{
    [JsonField(OmitEmpty = true)]
    public string PathExact { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string PathPrefix { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string PathRegex { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<HeaderMatch>? Header { get; init; }

    /// <summary>In upper case; a request needs one of them.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Methods { get; init; }
}
