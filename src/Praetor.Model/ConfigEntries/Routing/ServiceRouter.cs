using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Routing;

/// <summary>The <c>service-router</c> config entry routes the HTTP requests to a service.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceRouter : ConfigEntryRecord, IConfigEntryRecord<ServiceRouter>
{
    /// <summary>The kind must be <c>service-router</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.ServiceRouter;

    /// <inheritdoc cref="ServiceResolver.Name"/>
    public string Name { get; init; } = "";

    /// <summary>
    /// The routes in the order of evaluation. The first matching route applies. A request that matches no route goes to
    /// the service itself.
    /// </summary>
    public IReadOnlyList<ServiceRoute>? Routes { get; init; }

    /// <inheritdoc/>
    public ServiceRouter Normalize() =>
        this with
        {
            Kind = ConfigEntryKinds.ServiceRouter,
            Routes = Routes?.Select(RouterRules.Normalize).ToList(),
        };

    /// <inheritdoc/>
    public string? Fault() => RouterRules.Validate(this);
}

/// <summary>One route of a <see cref="ServiceRouter"/>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceRoute
{
    /// <summary>Selects the requests to which the route applies. The default is every request.</summary>
    [JsonField(OmitEmpty = true)]
    public ServiceRouteMatch? Match { get; init; }

    /// <summary>
    /// Defines where the requests go, and their timeouts and retries. The default is the config entry's own service.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public ServiceRouteDestination? Destination { get; init; }
}

/// <summary>The condition of a route, by protocol.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceRouteMatch
{
    /// <summary>The conditions that a request must meet. All conditions that you set must hold.</summary>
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
    /// <summary>
    /// Matches this exact path, which must start with <c>/</c>. Set at most one of <c>PathExact</c>, <c>PathPrefix</c>
    /// and <c>PathRegex</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string PathExact { get; init; } = "";

    /// <summary>Matches every path with this prefix, which must start with <c>/</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string PathPrefix { get; init; } = "";

    /// <summary>Matches if the whole path matches this regular expression (RE2 syntax).</summary>
    [JsonField(OmitEmpty = true)]
    public string PathRegex { get; init; } = "";

    /// <summary>
    /// Whether <c>PathExact</c> and <c>PathPrefix</c> ignore case. To make <c>PathRegex</c> ignore case, start it with
    /// <c>(?i)</c>.
    /// </summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public bool CaseInsensitive { get; init; }

    /// <summary>Conditions on the request's HTTP headers.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<HeaderMatch>? Header { get; init; }

    /// <summary>Conditions on the request's query parameters.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<QueryParameterMatch>? QueryParam { get; init; }

    /// <summary>The HTTP methods that match, for example <c>GET</c>. The default is every method.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Methods { get; init; }
}

/// <summary>A condition on one parameter of the query. Exactly one of the three tests is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record QueryParameterMatch
{
    /// <summary>
    /// The name of the query parameter. Also set exactly one of <c>Present</c>, <c>Exact</c> and <c>Regex</c>. This
    /// field is required.
    /// </summary>
    public string Name { get; init; } = "";

    /// <summary>Matches if the request has the parameter, with any value.</summary>
    [JsonField(OmitEmpty = true)]
    public bool Present { get; init; }

    /// <inheritdoc cref="HeaderMatch.Exact"/>
    [JsonField(OmitEmpty = true)]
    public string Exact { get; init; } = "";

    /// <inheritdoc cref="HeaderMatch.Regex"/>
    [JsonField(OmitEmpty = true)]
    public string Regex { get; init; } = "";
}
