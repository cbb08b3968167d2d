using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>A request matches if all conditions hold.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HttpRouteMatch
{
    /// <summary>Conditions on the request's HTTP headers.</summary>
    public IReadOnlyList<NamedValueMatch>? Headers { get; init; }

    /// <summary>
    /// The HTTP method that the request must have, for example <c>GET</c>. The default is every method.
    /// </summary>
    public string Method { get; init; } = "";

    /// <summary>A condition on the request's path. The default is the prefix <c>/</c>.</summary>
    public PathMatch Path { get; init; } = PathMatch.Empty;

    /// <summary>Conditions on the request's query parameters.</summary>
    public IReadOnlyList<NamedValueMatch>? Query { get; init; }

    /// <summary>As in Consul, a path without a match type becomes the prefix <c>/</c>.</summary>
    internal HttpRouteMatch Normalize() =>
        this with
        {
            Method = Method.ToUpperInvariant(),
            Path = Path.Match.Length > 0 ? Path : new() { Match = "prefix", Value = "/" },
        };
}

/// <summary>A condition on one header, or on one parameter of the query.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record NamedValueMatch
{
    /// <summary>
    /// The type of comparison, which is <c>present</c>, <c>exact</c> or <c>regex</c>. A header can also use
    /// <c>prefix</c> or <c>suffix</c>. This field is required.
    /// </summary>
    public string Match { get; init; } = "";

    /// <summary>The name of the HTTP header or query parameter. This field is required.</summary>
    public string Name { get; init; } = "";

    /// <summary>The text or regular expression to compare with.</summary>
    public string Value { get; init; } = "";
}

/// <summary>A condition on the path.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record PathMatch
{
    /// <summary>
    /// The type of comparison, which is <c>exact</c>, <c>prefix</c> or <c>regex</c>. If this field is empty,
    /// <c>Value</c> is ignored and every path matches.
    /// </summary>
    public string Match { get; init; } = "";

    /// <summary>The path, prefix or regular expression. A path or prefix must start with <c>/</c>.</summary>
    public string Value { get; init; } = "";
}
