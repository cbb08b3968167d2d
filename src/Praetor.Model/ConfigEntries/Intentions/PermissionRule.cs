using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Intentions;

/// <summary>Allows or denies some of the HTTP requests of a source.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record PermissionRule
{
    /// <summary>
    /// What happens to a matching request, which is <c>allow</c> or <c>deny</c>. This field is required.
    /// </summary>
    public string Action { get; init; } = "";

    /// <summary>
    /// The conditions that a request must meet. All conditions that you set must hold. This field is required.
    /// </summary>
    [FieldName("HTTP")]
    [JsonField(OmitEmpty = true)]
    public HttpPermissionMatch? Http { get; init; }

    /// <summary>Requires a valid JSON Web Token (JWT) in the matching requests.</summary>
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
    /// <inheritdoc cref="Routing.HttpRequestMatch.PathExact"/>
    [JsonField(OmitEmpty = true)]
    public string PathExact { get; init; } = "";

    /// <inheritdoc cref="Routing.HttpRequestMatch.PathPrefix"/>
    [JsonField(OmitEmpty = true)]
    public string PathPrefix { get; init; } = "";

    /// <inheritdoc cref="Routing.HttpRequestMatch.PathRegex"/>
    [JsonField(OmitEmpty = true)]
    public string PathRegex { get; init; } = "";

    /// <inheritdoc cref="Routing.HttpRequestMatch.Header"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<HeaderMatch>? Header { get; init; }

    /// <inheritdoc cref="Routing.HttpRequestMatch.Methods"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Methods { get; init; }
}
