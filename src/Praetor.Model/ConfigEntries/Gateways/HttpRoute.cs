using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>The entry <c>http-route</c>: which HTTP requests to an api gateway go to which services.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HttpRoute : ConfigEntryRecord, IConfigEntryRecord<HttpRoute>, IGatewayRoute
{
    public string Kind { get; init; } = ConfigEntryKinds.HttpRoute;

    public string Name { get; init; } = "";

    /// <summary>The gateways to which the route binds itself.</summary>
    public IReadOnlyList<EntryReference>? Parents { get; init; }

    public IReadOnlyList<HttpRouteRule>? Rules { get; init; }

    public IReadOnlyList<string>? Hostnames { get; init; }

    public EntryStatus Status { get; init; } = EntryStatus.Empty;

    public IEnumerable<string> ServiceNames() =>
        (Rules ?? []).SelectMany(static rule => rule.Services ?? []).Select(static it => it.Name);

    /// <summary>The hosts for which the route answers at a listener; <c>*</c> for all.</summary>
    /// <remarks>As in Consul, <c>*.example.com</c> takes every name that ends in <c>example.com</c>, also without a dot before it.</remarks>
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

    public string? Fault() => RouteRules.FaultOf(this);
}

/// <summary>Sends the requests that fit one of the matches to the services.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HttpRouteRule
{
    public HttpFilters Filters { get; init; } = HttpFilters.Empty;

    /// <summary>How the gateway changes responses. From Consul 1.17.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public HttpResponseFilters ResponseFilters { get; init; } = HttpResponseFilters.Empty;

    public IReadOnlyList<HttpRouteMatch>? Matches { get; init; }

    public IReadOnlyList<HttpRouteService>? Services { get; init; }

    internal HttpRouteRule Normalize() =>
        this with
        {
            Matches = Matches?.Select(static it => it.Normalize()).ToList(),
            Services = Services?.Select(static it => it with { Weight = Math.Max(it.Weight, 1) }).ToList(),
        };
}

/// <summary>One destination of an <see cref="HttpRouteRule"/>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HttpRouteService
{
    public string Name { get; init; } = "";

    /// <summary>Its share of the requests, relative to the other services of the rule.</summary>
    public int Weight { get; init; }

    public HttpFilters Filters { get; init; } = HttpFilters.Empty;

    /// <summary>How the gateway changes responses. From Consul 1.17.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public HttpResponseFilters ResponseFilters { get; init; } = HttpResponseFilters.Empty;
}
