using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>A request matches if all conditions hold.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HttpRouteMatch
{
    public IReadOnlyList<NamedValueMatch>? Headers { get; init; }

    /// <summary>In upper case; empty for every method.</summary>
    public string Method { get; init; } = "";

    public PathMatch Path { get; init; } = PathMatch.Empty;

    public IReadOnlyList<NamedValueMatch>? Query { get; init; }

    /// <summary>As in Consul, a path without a kind of match loses its value.</summary>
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
    /// <summary><c>present</c>, <c>exact</c> or <c>regex</c>; for a header also <c>prefix</c> or <c>suffix</c>.</summary>
    public string Match { get; init; } = "";

    public string Name { get; init; } = "";

    public string Value { get; init; } = "";
}

/// <summary>A condition on the path.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record PathMatch
{
    /// <summary><c>exact</c>, <c>prefix</c> or <c>regex</c>.</summary>
    public string Match { get; init; } = "";

    public string Value { get; init; } = "";
}
