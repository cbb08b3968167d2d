using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Routing;

/// <summary>The entry <c>service-router</c>: which HTTP requests to a service go where.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceRouter : ConfigEntryRecord, IConfigEntryRecord<ServiceRouter>
{
    public string Kind { get; init; } = ConfigEntryKinds.ServiceRouter;

    public string Name { get; init; } = "";

    /// <summary>The first route that matches a request applies.</summary>
    public IReadOnlyList<ServiceRoute>? Routes { get; init; }

    /// <inheritdoc/>
    public ServiceRouter Normalize() =>
        this with
        {
            Kind = ConfigEntryKinds.ServiceRouter,
            Routes = Routes?.Select(RouterRules.Normalize).ToList(),
        };

    /// <inheritdoc/>
    public string? Fault() => RouterRules.FaultOf(this);
}

/// <summary>One route of a <see cref="ServiceRouter"/>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceRoute
{
    /// <summary>Null matches every request.</summary>
    [JsonField(OmitEmpty = true)]
    public ServiceRouteMatch? Match { get; init; }

    /// <summary>Null for the entry's own service.</summary>
    [JsonField(OmitEmpty = true)]
    public ServiceRouteDestination? Destination { get; init; }
}

/// <summary>The condition of a route, by protocol.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceRouteMatch
{
    [FieldName("HTTP")]
    [JsonField(OmitEmpty = true)]
    public HttpRequestMatch? Http { get; init; }
}

/// <summary>A request matches if all conditions that are set hold. At most one of the three paths is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HttpRequestMatch
{
    [JsonField(OmitEmpty = true)]
    public string PathExact { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string PathPrefix { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string PathRegex { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<HeaderMatch>? Header { get; init; }

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<QueryParameterMatch>? QueryParam { get; init; }

    /// <summary>In upper case; a request needs one of them.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Methods { get; init; }
}

/// <summary>A condition on one parameter of the query. Exactly one of the three tests is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record QueryParameterMatch
{
    public string Name { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public bool Present { get; init; }

    [JsonField(OmitEmpty = true)]
    public string Exact { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Regex { get; init; } = "";
}
