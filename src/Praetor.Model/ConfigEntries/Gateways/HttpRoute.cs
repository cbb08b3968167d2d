using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>The <c>http-route</c> config entry routes an API gateway's HTTP requests to services.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HttpRoute : ConfigEntryRecord, IConfigEntryRecord<HttpRoute>, IGatewayRoute
{
    /// <summary>The kind must be <c>http-route</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.HttpRoute;

    /// <summary>A name of your choice for the route. This field is required.</summary>
    public string Name { get; init; } = "";

    /// <summary>The API gateways, or their individual listeners, that serve the route.</summary>
    public IReadOnlyList<EntryReference>? Parents { get; init; }

    /// <summary>The rules that select requests and send them to services.</summary>
    public IReadOnlyList<HttpRouteRule>? Rules { get; init; }

    /// <summary>
    /// The host names to which the route applies. Wildcards are not allowed. The default is the listener's host name.
    /// </summary>
    public IReadOnlyList<string>? Hostnames { get; init; }

    /// <summary>
    /// Reports whether the route was accepted and is bound to its gateways. The servers set this field.
    /// </summary>
    public EntryStatus Status { get; init; } = EntryStatus.Empty;

    public IEnumerable<string> ServiceNames() =>
        (Rules ?? []).SelectMany(static rule => rule.Services ?? []).Select(static it => it.Name);

    /// <summary>Returns the hosts that the route serves at a listener, or <c>*</c> for all hosts.</summary>
    /// <remarks>
    /// As in Consul, <c>*.example.com</c> matches every name that ends in <c>example.com</c>, even without a dot before
    /// it.
    /// </remarks>
    public IEnumerable<string> HostsAt(ApiGatewayListener listener) =>
        Hostnames is not { Count: > 0 } hosts
            ? [listener.Hostname.Length > 0 ? listener.Hostname : "*"]
            : hosts.Where(host =>
                listener.Hostname switch
                {
                    "" => true,
                    ['*', '.', .. var end] => host.EndsWith(end, StringComparison.Ordinal),
                    var name => host == name,
                }
            );

    /// <summary>The filters of all rules and of their services.</summary>
    public IEnumerable<HttpFilters> AllFilters() =>
        (Rules ?? []).SelectMany(static rule =>
            (rule.Services ?? []).Select(static it => it.Filters).Prepend(rule.Filters)
        );

    public HttpRoute Normalize() =>
        this with
        {
            Kind = ConfigEntryKinds.HttpRoute,
            Parents = EntryReference.WithKind(Parents, ConfigEntryKinds.ApiGateway),
            Rules = Rules?.Select(static it => it.Normalize()).ToList(),
        };

    public string? Fault() => RouteRules.Validate(this);
}

/// <summary>Sends the requests that fit one of the matches to the services.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HttpRouteRule
{
    /// <summary>Changes to all requests that match the rule.</summary>
    public HttpFilters Filters { get; init; } = HttpFilters.Empty;

    /// <summary>Changes to the responses to those requests that match the rule.</summary>
    /// <remarks>Consul added this field in version 1.17.</remarks>
    [WireField(OmitEmpty = true)]
    public HttpResponseFilters ResponseFilters { get; init; } = HttpResponseFilters.Empty;

    /// <summary>
    /// The rule applies to a request that meets any of these matches. Within one match, all conditions must hold. The
    /// default is every request.
    /// </summary>
    public IReadOnlyList<HttpRouteMatch>? Matches { get; init; }

    /// <summary>The services that receive the matching requests.</summary>
    public IReadOnlyList<HttpRouteService>? Services { get; init; }

    /// <summary>
    /// Returns the weight that applies to each of the rule's services. Clients send 0 for a weight that is not set, so 0
    /// drains a service only if another service has a positive weight. A negative weight counts as 1.
    /// </summary>
    public IEnumerable<int> ListWeights()
    {
        var hasWeights = Services?.Any(static it => it.Weight > 0) == true;
        return (Services ?? []).Select(it => it.Weight == 0 && hasWeights ? 0 : Math.Max(it.Weight, 1));
    }

    internal HttpRouteRule Normalize() =>
        this with
        {
            Matches = Matches?.Select(static it => it.Normalize()).ToList(),
            Services = Services?.Zip(ListWeights(), static (it, weight) => it with { Weight = weight }).ToList(),
        };
}

/// <summary>One destination of an <see cref="HttpRouteRule"/>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HttpRouteService
{
    /// <summary>The name of the service that receives the requests.</summary>
    public string Name { get; init; } = "";

    /// <summary>
    /// The service's share of the requests, relative to the other services of the rule. A service with the weight
    /// <c>0</c> gets no requests if another service of the rule has a positive weight. The default is <c>0</c> if
    /// another service has a positive weight, and otherwise <c>1</c>.
    /// </summary>
    public int Weight { get; init; }

    /// <summary>
    /// Changes to the requests that go to this service. If the rule has several services, <c>URLRewrite</c>,
    /// <c>RetryFilter</c> and <c>TimeoutFilter</c> are ignored here.
    /// </summary>
    public HttpFilters Filters { get; init; } = HttpFilters.Empty;

    /// <summary>Changes to the responses from this service.</summary>
    /// <remarks>Consul added this field in version 1.17.</remarks>
    [WireField(OmitEmpty = true)]
    public HttpResponseFilters ResponseFilters { get; init; } = HttpResponseFilters.Empty;
}
